package io.tidemark.core.compensation;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where an administrator lets the cluster call.
 *
 * @param url a {@link CallAddress}; so are all below it
 * @param secret signs the calls
 * @param former signs them too until its end, so that receivers can change it; null without one
 * @param formerEndMillis by replicated time
 * @param changedMillis by replicated time
 */
public record DestinationRecord(
    String url,
    WebhookSecret secret,
    @Nullable WebhookSecret former,
    long formerEndMillis,
    long changedMillis) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, DestinationRecord> TABLE =
      new TableId<>("destinations", 37, FeatureLevel.ACCESS, 1_000);

  /** How long the secret before signs as well. */
  public static final long OVERLAP_MILLIS = 86_400_000;

  /**
   * The destination that allows a tenant's call; empty if none does. Of several it is the one with
   * the longest path, whose secret the receiver has.
   */
  public static Optional<DestinationRecord> allowing(View view, TenantId tenant, String url) {
    Optional<CallAddress> wanted = CallAddress.parse(url);
    DestinationRecord[] found = new DestinationRecord[1];
    int[] longest = new int[1]; // A path has a slash at least.
    view.table(TABLE)
        .scanGroup(
            NamespaceKey.first(tenant),
            key -> key.tenant().equals(tenant),
            (key, destination) -> {
              int length =
                  CallAddress.parse(destination.url)
                      .filter(prefix -> wanted.filter(prefix::covers).isPresent())
                      .map(prefix -> prefix.path().length())
                      .orElse(0);
              if (length > longest[0]) {
                longest[0] = length;
                found[0] = destination;
              }
              return true;
            });
    return Optional.ofNullable(found[0]);
  }

  /** By what to sign at a moment of replicated time. */
  public List<WebhookSecret> secretsAt(long nowMillis) {
    return former == null || formerEndMillis <= nowMillis
        ? List.of(secret)
        : List.of(secret, former);
  }
}
