package io.tidemark.node.support.objectstore.s3;

import static software.amazon.awssdk.core.SdkSystemSetting.AWS_ACCESS_KEY_ID;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_ROLE_ARN;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_ROLE_SESSION_NAME;
import static software.amazon.awssdk.core.SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.utils.Lazy;

/**
 * The sources of the SDK's default chain, in its order. The first that returns credentials stays in
 * use. Unlike the SDK's chain, this one uses our {@link TokenServices}, and a failure names only
 * the sources that are configured. One thread at a time may resolve credentials.
 */
final class CredentialChain implements AwsCredentialsProvider {

  private record Source(
      String name, BooleanSupplier configured, Lazy<AwsCredentialsProvider> provider) {

    static Source of(
        String name, BooleanSupplier configured, Supplier<AwsCredentialsProvider> provider) {
      return new Source(name, configured, new Lazy<>(provider));
    }

    AwsCredentials resolve() {
      try {
        return provider.getValue().resolveCredentials();
      } catch (RuntimeException e) {
        throw SdkClientException.create(
            "got no credentials from %s: %s".formatted(name, SdkCalls.describeWithCause(e)), e);
      }
    }
  }

  private final List<Source> sources;
  private volatile @Nullable Source chosen;

  CredentialChain(TokenServices services) {
    ProfileCredentials profile = new ProfileCredentials(services);
    sources =
        List.of(
            Source.of(
                "the system properties",
                () -> System.getProperty(AWS_ACCESS_KEY_ID.property()) != null,
                SystemPropertyCredentialsProvider::create),
            Source.of(
                "the environment",
                () -> isSet(AWS_ACCESS_KEY_ID),
                EnvironmentVariableCredentialsProvider::create),
            Source.of(
                "the web identity",
                () -> isSet(AWS_WEB_IDENTITY_TOKEN_FILE),
                () -> webIdentity(services)),
            Source.of("the AWS profile " + profile.name(), profile::isConfigured, () -> profile),
            Source.of(
                "the container's role",
                () ->
                    isSet(AWS_CONTAINER_CREDENTIALS_FULL_URI)
                        || isSet(AWS_CONTAINER_CREDENTIALS_RELATIVE_URI),
                () -> ContainerCredentialsProvider.builder().build()),
            // No setting shows whether this is an EC2 instance.
            Source.of(
                "the instance's role", () -> false, InstanceProfileCredentialsProvider::create));
  }

  @Override
  public AwsCredentials resolveCredentials() {
    Source known = chosen;
    if (known != null) {
      return known.resolve();
    }
    List<String> failures = new ArrayList<>();
    for (Source source : sources) {
      try {
        AwsCredentials credentials = source.resolve();
        chosen = source;
        return credentials;
      } catch (SdkClientException e) {
        if (source.configured().getAsBoolean()) {
          failures.add(e.getMessage());
        }
      }
    }
    throw SdkClientException.create(
        failures.isEmpty()
            ? "found no credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use an AWS"
                + " profile or a workload identity"
            : String.join("; ", failures));
  }

  @Override
  public CompletableFuture<Void> invalidate(AwsCredentialsIdentity rejected) {
    Source known = chosen;
    return known == null
        ? CompletableFuture.completedFuture(null)
        : known.provider().getValue().invalidate(rejected);
  }

  private static AwsCredentialsProvider webIdentity(TokenServices services) {
    return services.webIdentity(
        AWS_ROLE_ARN.getStringValueOrThrow(),
        AWS_ROLE_SESSION_NAME.getStringValue().orElse(null),
        AWS_WEB_IDENTITY_TOKEN_FILE.getStringValueOrThrow());
  }

  private static boolean isSet(SdkSystemSetting setting) {
    return setting.getStringValue().filter(value -> !value.isBlank()).isPresent();
  }
}
