package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grants;
import io.tidemark.access.SecretHash;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An API key. Revoked keys are deleted.
 *
 * @param tenant the tenant that the grants apply to
 * @param usedMillis the time of last use, rounded down to the hour; 0 if never used
 */
public record ApiKeyRecord(
    AccessKeyId id,
    TenantId tenant,
    Terms terms,
    Secrets secrets,
    Lifetime lifetime,
    long usedMillis,
    ProposalId lastChange) {

  /**
   * What a key is for, and what it allows.
   *
   * @param description free text
   * @param networks the addresses or CIDR blocks from which the key is accepted; empty for any
   * @param idsPerSecond the rate limit on each node; 0 for unlimited
   */
  public record Terms(String description, Grants grants, List<String> networks, long idsPerSecond) {

    public static final Terms ROOT = new Terms("root", Grants.ROOT, List.of(), 0);

    public Terms {
      networks = List.copyOf(networks);
    }
  }

  /**
   * The secrets that a key accepts.
   *
   * @param current the hash of the secret
   * @param former the hash of the previous secret, if the key was rotated
   * @param formerEndMillis when the previous secret expires
   */
  public record Secrets(SecretHash current, @Nullable SecretHash former, long formerEndMillis) {}

  /**
   * A key's creation and expiry.
   *
   * @param createdMillis replicated time
   * @param createdBy the principal that created the key
   * @param endMillis when the key expires; 0 if never
   */
  public record Lifetime(long createdMillis, String createdBy, long endMillis) {}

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

  /** Returns whether the key is valid at this time. */
  public boolean isLive(long millis) {
    return lifetime.endMillis() == 0 || millis < lifetime.endMillis();
  }

  /** Returns whether the secret is valid for this key at this time. */
  public boolean accepts(SecretHash offered, long millis) {
    boolean present = secrets.current().isSame(offered);
    SecretHash old = secrets.former();
    boolean past = old != null && old.isSame(offered) && millis < secrets.formerEndMillis();
    return isLive(millis) && (present || past);
  }

  /** Returns when this secret expires unless the key changes; {@link Long#MAX_VALUE} if never. */
  public long endOf(SecretHash offered) {
    long end = lifetime.endMillis() == 0 ? Long.MAX_VALUE : lifetime.endMillis();
    return secrets.current().isSame(offered) ? end : Math.min(end, secrets.formerEndMillis());
  }

  ApiKeyRecord rotated(SecretHash next, long overlapEndMillis, Envelope envelope) {
    Secrets both = new Secrets(next, secrets.current(), overlapEndMillis);
    return new ApiKeyRecord(id, tenant, terms, both, lifetime, usedMillis, ProposalId.of(envelope));
  }

  ApiKeyRecord used(long millis) {
    return new ApiKeyRecord(id, tenant, terms, secrets, lifetime, millis, lastChange);
  }
}
