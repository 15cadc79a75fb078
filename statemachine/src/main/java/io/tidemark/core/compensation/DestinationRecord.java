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
 * A URL prefix that an administrator allows the cluster to call.
 *
 * @param url a {@link CallAddress}; every URL below it is allowed too
 * @param secret signs the calls
 * @param former the previous secret, which also signs until it expires so that receivers can
 *     switch; null if there is none
 * @param formerEndMillis when the previous secret expires, in replicated time
 * @param changedMillis the replicated time of the last change
 */
public record DestinationRecord(
    String url,
    WebhookSecret secret,
    @Nullable WebhookSecret former,
    long formerEndMillis,
    long changedMillis) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, DestinationRecord> TABLE =
      new TableId<>("destinations", 37, FeatureLevel.COMPENSATIONS, 250_000, 1_000);

  /** How long the previous secret stays in use after a rotation. */
  public static final long OVERLAP_MILLIS = 86_400_000;

  /**
   * Returns the destination that allows a tenant's call, if any. If several match, the longest path
   * wins, and the receiver is expected to have its secret.
   */
  public static Optional<DestinationRecord> allowing(View view, TenantId tenant, String url) {
    Optional<CallAddress> wanted = CallAddress.parse(url);
    DestinationRecord[] found = new DestinationRecord[1];
    int[] longest = new int[1]; // A path is never empty.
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

  /** Returns the signing secrets that are valid at a replicated time. */
  public List<WebhookSecret> secretsAt(long nowMillis) {
    return former == null || formerEndMillis <= nowMillis
        ? List.of(secret)
        : List.of(secret, former);
  }
}
