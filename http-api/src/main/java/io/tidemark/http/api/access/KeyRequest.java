package io.tidemark.http.api.access;

import io.tidemark.access.Grants;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.http.json.DurationString;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.NotJustSpaces;
import io.tidemark.node.config.Network;
import io.tidemark.node.service.request.DurationText;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request that creates an API key. The new key can't have more than the caller's, and inherits
 * its networks, rate limit and expiry where they are omitted.
 *
 * @param tenant the owning tenant; defaults to the caller's
 * @param description free-form text
 * @param grants the roles granted, and their namespaces
 * @param networks networks from which the key is valid, such as 10.1.0.0/16
 * @param limits the key's rate limit
 * @param expiresIn the key's lifetime, such as 90d or 1y
 */
public record KeyRequest(
    @Nullable String tenant,
    @Size(max = ApiKeyRecord.DESCRIPTION_LENGTH_MAX) @NotJustSpaces @Nullable String description,
    @NotNull(message = GRANTS_REQUIRED) @Size(max = Grants.COUNT_MAX) List<RoleGrant> grants,
    @Size(max = ApiKeyRecord.NETWORKS_MAX) @Nullable List<String> networks,
    @Nullable KeyLimits limits,
    @DurationString(years = true) @Nullable String expiresIn)
    implements GrantingRequest {

  @Override
  public void validate(FieldErrors errors) {
    GrantingRequest.super.validate(errors);
    checkNetworks(errors, networks);
  }

  static void checkNetworks(FieldErrors errors, @Nullable List<String> networks) {
    if (networks != null && networks.stream().map(Network::parse).anyMatch(Optional::isEmpty)) {
      errors.addError(
          "networks",
          "must be addresses or networks, such as 10.1.2.3, 10.1.0.0/16 or 2001:db8::/32");
    }
  }

  /** Returns the networks of a valid request in their canonical form. */
  public List<String> toNetworks() {
    return canonical(networks);
  }

  static List<String> canonical(@Nullable List<String> networks) {
    return networks == null
        ? List.of()
        : networks.stream().map(text -> Network.parse(text).orElseThrow().toString()).toList();
  }

  /** Returns the lifetime of a valid request; empty for none. */
  public Optional<Duration> toLifetime() {
    return Optional.ofNullable(expiresIn)
        .map(text -> Duration.ofMillis(DurationText.parseWithYears(text).orElseThrow()));
  }

  /** Returns the rate limit; 0 for none. */
  public long toIdsPerSecond() {
    return limits == null ? 0 : Limits.toNode(limits.idsPerSecond());
  }
}
