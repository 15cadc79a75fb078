package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grants;
import io.tidemark.access.SecretHash;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An API key. Revoked keys are deleted.
 *
 * @param tenant the tenant that the grants apply to
 * @param description free text
 * @param networks the addresses or CIDR blocks from which the key is accepted; empty for any
 * @param idsPerSecond the rate limit on each node; 0 for unlimited
 * @param secret the hash of the secret
 * @param former the hash of the previous secret, if the key was rotated
 * @param formerEndMillis when the previous secret expires
 * @param createdMillis replicated time
 * @param createdBy the principal that created the key
 * @param endMillis when the key expires; 0 if never
 * @param usedMillis the time of last use, rounded down to the hour; 0 if never used
 * @param changeNonce the nonce of the command that last changed the key
 * @param changeIncarnation the incarnation that proposed that command
 */
public record ApiKeyRecord(
    AccessKeyId id,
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
  public static final TableId<AccessKeyId, ApiKeyRecord> TABLE =
      new TableId<>("keys", 8, FeatureLevel.ACCESS, 1_000_000);

  /** The maximum number of keys in a tenant. */
  public static final long PER_TENANT_MAX = 10_000;

  /** The maximum length of a description. */
  public static final int DESCRIPTION_LENGTH_MAX = 255;

  /** The most networks of a key. */
  public static final int NETWORKS_MAX = 16;

  /** The maximum length of a network. */
  public static final int NETWORK_LENGTH_MAX = 64;

  public ApiKeyRecord {
    networks = List.copyOf(networks);
  }

  /** Returns whether the key is valid at this time. */
  public boolean isLive(long millis) {
    return endMillis == 0 || millis < endMillis;
  }

  /** Returns whether the secret is valid for this key at this time. */
  public boolean accepts(SecretHash offered, long millis) {
    boolean present = secret.isSame(offered);
    SecretHash old = former;
    boolean past = old != null && old.isSame(offered) && millis < formerEndMillis;
    return isLive(millis) && (present || past);
  }

  /** Returns when this secret expires unless the key changes; {@link Long#MAX_VALUE} if never. */
  public long endOf(SecretHash offered) {
    long end = endMillis == 0 ? Long.MAX_VALUE : endMillis;
    return secret.isSame(offered) ? end : Math.min(end, formerEndMillis);
  }

  ApiKeyRecord rotated(SecretHash next, long overlapEndMillis, Envelope envelope) {
    return new ApiKeyRecord(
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

  ApiKeyRecord used(long millis) {
    return new ApiKeyRecord(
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
