package io.tidemark.node.support.objectstore.s3;

import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSupplier;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.utils.Lazy;

/**
 * The credentials of the selected AWS profile, which follow changes to its files. Roles and SSO are
 * resolved here, because the SDK would build its own clients for them. The SDK reads all other
 * profiles. One thread at a time may resolve credentials.
 */
final class ProfileCredentials implements AwsCredentialsProvider {

  private static final String DEFAULT_NAME = "default";

  private record Loaded(ProfileFile file, AwsCredentialsProvider provider) {}

  private final TokenServices services;
  private final String name = ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow();
  private final Lazy<ProfileFileSupplier> files = new Lazy<>(ProfileFileSupplier::defaultSupplier);
  private volatile @Nullable Loaded loaded;

  ProfileCredentials(TokenServices services) {
    this.services = services;
  }

  String name() {
    return name;
  }

  /** Returns false for a default profile that is missing, or only has settings such as a region. */
  boolean isConfigured() {
    return !name.equals(DEFAULT_NAME)
        || files
            .getValue()
            .get()
            .profile(name)
            .filter(profile ->
                isSso(profile)
                    || hasAny(
                        profile,
                        "role_arn",
                        "credential_process",
                        "aws_access_key_id",
                        "login_session"))
            .isPresent();
  }

  @Override
  public AwsCredentials resolveCredentials() {
    ProfileFile file = files.getValue().get();
    Loaded current = loaded;
    if (current == null || !current.file().equals(file)) {
      current = new Loaded(file, provider(file, name, new HashSet<>()));
      loaded = current;
    }
    return current.provider().resolveCredentials();
  }

  @Override
  public CompletableFuture<Void> invalidate(AwsCredentialsIdentity rejected) {
    Loaded current = loaded;
    return current == null
        ? CompletableFuture.completedFuture(null)
        : current.provider().invalidate(rejected);
  }

  /** Tries the kinds of profile in the SDK's order. */
  private AwsCredentialsProvider provider(ProfileFile file, String wanted, Set<String> visited) {
    Profile profile =
        file.profile(wanted)
            .orElseThrow(() -> new IllegalArgumentException("there is no profile " + wanted));
    if (!visited.add(wanted)) {
      throw new IllegalArgumentException("source_profile leads back to " + wanted);
    }
    Map<String, String> properties = profile.properties();
    String role = properties.get("role_arn");
    String session = properties.get("role_session_name");
    String tokenFile = properties.get("web_identity_token_file");
    if (role != null && tokenFile != null) {
      return services.webIdentity(role, session, tokenFile);
    }
    if (isSso(profile)) {
      return sso(file, profile);
    }
    if (role != null && hasAny(profile, "source_profile", "credential_source")) {
      return services.assumedRole(
          role,
          session,
          properties.get("external_id"),
          properties.get("region"),
          sourceOfRole(file, profile, visited));
    }
    return ProfileCredentialsProvider.builder().profileFile(file).profileName(wanted).build();
  }

  private AwsCredentialsProvider sourceOfRole(
      ProfileFile file, Profile profile, Set<String> visited) {
    String source = profile.properties().get("credential_source");
    if (source == null) {
      return provider(file, required(profile, "source_profile"), visited);
    }
    if (hasAny(profile, "source_profile")) {
      throw new IllegalArgumentException(
          profile.name() + " has both source_profile and credential_source");
    }
    return switch (source.toLowerCase(Locale.ROOT)) {
      case "environment" ->
          AwsCredentialsProviderChain.of(
              SystemPropertyCredentialsProvider.create(),
              EnvironmentVariableCredentialsProvider.create());
      case "ecscontainer" -> ContainerCredentialsProvider.builder().build();
      case "ec2instancemetadata" ->
          InstanceProfileCredentialsProvider.builder()
              .profileFile(file)
              .profileName(profile.name())
              .build();
      default -> throw new IllegalArgumentException(source + " is not a credential_source");
    };
  }

  /** The login is cached under the session's name or, without a session, under the start URL. */
  private AwsCredentialsProvider sso(ProfileFile file, Profile profile) {
    Optional<String> session = profile.property("sso_session");
    Profile portal =
        session
            .map(named ->
                file.getSection("sso-session", named)
                    .orElseThrow(
                        () -> new IllegalArgumentException("there is no sso-session " + named)))
            .orElse(profile);
    return services.ssoRole(
        session.orElseGet(() -> required(profile, "sso_start_url")),
        required(portal, "sso_region"),
        required(profile, "sso_account_id"),
        required(profile, "sso_role_name"));
  }

  private static boolean isSso(Profile profile) {
    return hasAny(
        profile, "sso_session", "sso_start_url", "sso_region", "sso_account_id", "sso_role_name");
  }

  private static boolean hasAny(Profile profile, String... keys) {
    return Stream.of(keys).anyMatch(profile.properties()::containsKey);
  }

  private static String required(Profile profile, String key) {
    return profile
        .property(key)
        .orElseThrow(() -> new IllegalArgumentException(profile.name() + " lacks " + key));
  }
}
