package io.tidemark.core.access;

import io.tidemark.access.Grants;
import io.tidemark.access.KeyId;
import io.tidemark.access.SecretHash;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A key by which a program or a person is known. Revoked keys have no row.
 *
 * @param tenant whose namespaces the grants are about
 * @param description for people
 * @param networks from which it counts, as addresses or in CIDR notation; none for any
 * @param idsPerSecond how many IDs it gets in a second of each node; 0 for as many as there are
 * @param secret by which its owner is known
 * @param former the secret before it, if the key was rotated
 * @param formerEndMillis until when the former secret counts as well
 * @param createdMillis by replicated time
 * @param createdBy who made it
 * @param endMillis from when on the key counts no more; 0 if it has no end
 * @param usedMillis when it was used last, to the hour; 0 if never
 * @param changeNonce of the command that changed it last
 * @param changeIncarnation whose command that was
 */
public record KeyRecord(
    KeyId id,
    TenantId tenant,
    String description,
    Grants grants,
    List<String> networks,
    long idsPerSecond,
    SecretHash secret,
    @Nullable SecretHash former,
    long formerEndMillis,
    long createdMillis,
    String createdBy,
    long endMillis,
    long usedMillis,
    long changeNonce,
    IncarnationNumber changeIncarnation) {

  /** Where these records are stored. */
  public static final TableId<KeyId, KeyRecord> TABLE =
      new TableId<>("keys", 8, FeatureLevel.ACCESS, 1_000_000);

  /** The most keys of a tenant. */
  public static final long PER_TENANT_MAX = 10_000;

  /** The most characters of a description. */
  public static final int DESCRIPTION_LENGTH_MAX = 255;

  /** The most networks of a key. */
  public static final int NETWORKS_MAX = 16;

  /** The most characters of a network. */
  public static final int NETWORK_LENGTH_MAX = 64;

  public KeyRecord {
    networks = List.copyOf(networks);
  }

  /** Whether the key counts at this time. */
  public boolean isLive(long millis) {
    return endMillis == 0 || millis < endMillis;
  }

  /** Whether its owner has this secret, at this time. */
  public boolean accepts(SecretHash offered, long millis) {
    boolean present = secret.isSame(offered);
    SecretHash old = former;
    boolean past = old != null && old.isSame(offered) && millis < formerEndMillis;
    return isLive(millis) && (present || past);
  }

  /**
   * Until when this secret counts, if nobody changes the key; {@link Long#MAX_VALUE} without end.
   */
  public long endOf(SecretHash offered) {
    long end = endMillis == 0 ? Long.MAX_VALUE : endMillis;
    return secret.isSame(offered) ? end : Math.min(end, formerEndMillis);
  }

  KeyRecord rotated(SecretHash next, long overlapEndMillis, Envelope envelope) {
    return new KeyRecord(
        id,
        tenant,
        description,
        grants,
        networks,
        idsPerSecond,
        next,
        secret,
        overlapEndMillis,
        createdMillis,
        createdBy,
        endMillis,
        usedMillis,
        envelope.nonce(),
        envelope.incarnation());
  }

  KeyRecord used(long millis) {
    return new KeyRecord(
        id,
        tenant,
        description,
        grants,
        networks,
        idsPerSecond,
        secret,
        former,
        formerEndMillis,
        createdMillis,
        createdBy,
        endMillis,
        millis,
        changeNonce,
        changeIncarnation);
  }

  boolean isChangeOf(Envelope envelope) {
    return envelope.nonce() != 0
        && changeNonce == envelope.nonce()
        && changeIncarnation.equals(envelope.incarnation());
  }
}
