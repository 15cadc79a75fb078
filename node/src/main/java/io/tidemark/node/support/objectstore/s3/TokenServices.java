package io.tidemark.node.support.objectstore.s3;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.services.sso.SsoClient;
import software.amazon.awssdk.services.sso.auth.SsoCredentialsProvider;
import software.amazon.awssdk.services.sso.model.GetRoleCredentialsRequest;
import software.amazon.awssdk.services.ssooidc.SsoOidcClient;
import software.amazon.awssdk.services.ssooidc.SsoOidcTokenProvider;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Creates the providers that get credentials from STS or SSO, over the archive's {@link
 * SdkTransport}. They hold no resources of their own. The SDK finds the services' endpoints.
 */
final class TokenServices {

  private final SdkTransport transport;
  private final Region archiveRegion;

  TokenServices(SdkTransport transport, Region archiveRegion) {
    this.transport = transport;
    this.archiveRegion = archiveRegion;
  }

  AwsCredentialsProvider webIdentity(String role, @Nullable String session, String tokenFile) {
    return StsWebIdentityTokenFileCredentialsProvider.builder()
        .stsClient(sts(null, AnonymousCredentialsProvider.create()))
        .roleArn(role)
        .roleSessionName(sessionName(session))
        .webIdentityTokenFile(Path.of(tokenFile.strip()))
        .build();
  }

  /**
   * @param region that of the role's profile
   */
  AwsCredentialsProvider assumedRole(
      String role,
      @Nullable String session,
      @Nullable String externalId,
      @Nullable String region,
      AwsCredentialsProvider source) {
    String sessionName = sessionName(session);
    return StsAssumeRoleCredentialsProvider.builder()
        .stsClient(sts(region, source))
        .refreshRequest(
            request -> request.roleArn(role).roleSessionName(sessionName).externalId(externalId))
        .build();
  }

  /**
   * @param login the name under which {@code aws sso login} has cached its token
   */
  AwsCredentialsProvider ssoRole(String login, String region, String account, String role) {
    AwsCredentialsProvider anonymous = AnonymousCredentialsProvider.create();
    SsoOidcTokenProvider tokens =
        SsoOidcTokenProvider.builder()
            .sessionName(login)
            .ssoOidcClient(
                transport.configure(SsoOidcClient.builder(), Region.of(region), anonymous).build())
            .build();
    SsoCredentialsProvider.Builder provider = SsoCredentialsProvider.builder();
    return provider
        .ssoClient(transport.configure(SsoClient.builder(), Region.of(region), anonymous).build())
        .refreshRequest(() ->
            GetRoleCredentialsRequest.builder()
                .accountId(account)
                .roleName(role)
                .accessToken(ssoToken(tokens))
                .build())
        .build();
  }

  private static String ssoToken(SsoOidcTokenProvider tokens) {
    try {
      return tokens.resolveToken().token();
    } catch (SdkClientException e) {
      throw SdkClientException.create(SdkCalls.describeWithCause(e) + "; run 'aws sso login'");
    }
  }

  /** A region of AWS' own settings comes first: only its STS may be reachable from here. */
  private StsClient sts(@Nullable String regionOfRole, AwsCredentialsProvider credentials) {
    Region region =
        Optional.ofNullable(regionOfRole)
            .or(SdkSystemSetting.AWS_REGION::getStringValue)
            .filter(name -> !name.isBlank())
            .map(Region::of)
            .or(TokenServices::regionOfProfile)
            .orElse(archiveRegion);
    return transport.configure(StsClient.builder(), region, credentials).build();
  }

  static Optional<Region> regionOfProfile() {
    try {
      return Optional.ofNullable(new AwsProfileRegionProvider().getRegion());
    } catch (SdkClientException e) {
      return Optional.empty();
    }
  }

  /** The default is the SDK's, which a role's trust policy may expect. */
  private static String sessionName(@Nullable String given) {
    return Objects.requireNonNullElse(given, "aws-sdk-java-" + System.currentTimeMillis());
  }
}
