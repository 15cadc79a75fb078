package io.tidemark.core.access;

import io.tidemark.access.NetworkText;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What limits a key besides its grants. Nobody may hand out access that is less restricted than
 * their own.
 *
 * <p>The log enforces this from {@link io.tidemark.core.value.FeatureLevel#INHERITED_RESTRICTIONS}
 * on.
 *
 * @param networks the networks from which the key is accepted; empty for any
 * @param idsPerSecond the rate limit on each node; 0 for unlimited
 * @param endMillis when the key expires; 0 if never
 */
public record Restrictions(List<String> networks, long idsPerSecond, long endMillis) {

  /** Those of an open cluster and of a token issuer. */
  public static final Restrictions NONE = new Restrictions(List.of(), 0, 0);

  public Restrictions {
    networks = List.copyOf(networks);
  }

  /** Returns those of a stored key. */
  public static Restrictions of(ApiKeyRecord key) {
    return new Restrictions(
        key.terms().networks(), key.terms().idsPerSecond(), key.lifetime().endMillis());
  }

  /** Returns those of a new key whose lifetime begins at this time: the maker's, where omitted. */
  public Restrictions inheritedBy(AccessCommand.CreateKey key, long startMillis) {
    return new Restrictions(
        key.networks().isEmpty() ? networks : key.networks(),
        key.idsPerSecond() == 0 ? idsPerSecond : key.idsPerSecond(),
        key.lifeMillis() == 0 ? endMillis : startMillis + key.lifeMillis());
  }

  /**
   * Returns a rejection unless the holder of these restrictions may hand out the others, or null.
   */
  public @Nullable Rejected refusal(Restrictions others, Handout handout) {
    String exceeded = exceededBy(others);
    return exceeded == null
        ? null
        : Rejected.of(
            RejectionReason.NOT_ALLOWED, "your key %s, and %s".formatted(exceeded, handout.advice));
  }

  boolean networksAreWithin(Restrictions others) {
    return others.networks.isEmpty()
        || (!networks.isEmpty() && networks.stream().allMatch(others::contains));
  }

  boolean endsWithin(Restrictions others) {
    return !exceeds(endMillis, others.endMillis);
  }

  /** Returns whether the holder of these restrictions may hand out the others. */
  boolean cover(Restrictions others) {
    return exceededBy(others) == null;
  }

  private @Nullable String exceededBy(Restrictions others) {
    if (!others.endsWithin(this)) {
      return "expires at " + Instant.ofEpochMilli(endMillis);
    }
    if (exceeds(others.idsPerSecond, idsPerSecond)) {
      return "is limited to %d IDs per second".formatted(idsPerSecond);
    }
    return others.networksAreWithin(this)
        ? null
        : "is valid only from " + String.join(", ", networks);
  }

  private boolean contains(String network) {
    return networks.stream().anyMatch(own -> NetworkText.contains(own, network));
  }

  /** Compares limits of which 0 is none. */
  static boolean exceeds(long wanted, long own) {
    return own != 0 && (wanted == 0 || wanted > own);
  }

  /** The ways in which a caller hands out access. */
  public enum Handout {
    NEW_KEY("can't create a key beyond that limit; leave the limit out to pass it on"),
    NEW_SECRET("can't rotate a key beyond that limit; use a key without it, or revoke that one"),
    CHANGED_KEY("can't change a key that is or would be beyond that limit; use a key without it"),
    TOKEN_ISSUER("can't trust a token issuer, which has no such limit; use a root key without it"),
    OPEN_ACCESS("can't open the cluster to everybody; use a root key without that limit");

    private final String advice;

    Handout(String advice) {
      this.advice = advice;
    }
  }
}
