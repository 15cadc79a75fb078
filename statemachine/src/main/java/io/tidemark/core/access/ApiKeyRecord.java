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
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An API key. Revoked keys are deleted.
 *
 * @param tenant the tenant that the grants apply to
 * @param usedMillis the time of last use, rounded down to the hour; 0 if never used
 * @param makersRates the {@link #rates} of the key that created this one. They are copied, so that
 *     revoking that key lifts no limit, and follow when it is changed
 * @param unconfirmed whether the key has rotated itself, and its new secret has not been used yet.
 *     The response may have been lost, so the previous secret doesn't expire meanwhile
 */
public record ApiKeyRecord(
    AccessKeyId id,
    TenantId tenant,
    Terms terms,
    Secrets secrets,
    Lifetime lifetime,
    long usedMillis,
    ProposalId lastChange,
    List<Rate> makersRates,
    boolean unconfirmed) {

  public ApiKeyRecord {
    makersRates = List.copyOf(makersRates);
  }

  /** Creates a key that shares no rate, and awaits no confirmation. */
  public ApiKeyRecord(
      AccessKeyId id,
      TenantId tenant,
      Terms terms,
      Secrets secrets,
      Lifetime lifetime,
      long usedMillis,
      ProposalId lastChange) {
    this(id, tenant, terms, secrets, lifetime, usedMillis, lastChange, List.of(), false);
  }

  /** A rate limit on each node, which a key shares with all keys that descend from it. */
  public record Rate(AccessKeyId key, long idsPerSecond) {}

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

  /** The most {@link #rates} of a key. */
  public static final int RATES_MAX = 8;

  /**
   * Returns the limits that this key's IDs count against, the highest first. Its own is among them
   * only if it is lower than its maker's, so keys can replace each other without end.
   */
  public List<Rate> rates() {
    long own = terms.idsPerSecond();
    return own != 0 && (makersRates.isEmpty() || own < makersRates.getLast().idsPerSecond())
        ? Stream.concat(makersRates.stream(), Stream.of(new Rate(id, own))).toList()
        : makersRates;
  }

  /** Returns whether the key is valid at this time. */
  public boolean isLive(long millis) {
    return lifetime.endMillis() == 0 || millis < lifetime.endMillis();
  }

  /** Returns whether the secret is valid for this key at this time. */
  public boolean accepts(SecretHash offered, long millis) {
    boolean present = secrets.current().isSame(offered);
    SecretHash old = secrets.former();
    boolean past = old != null && old.isSame(offered) && millis < formerEndMillis();
    return isLive(millis) && (present || past);
  }

  /** Returns when this secret expires unless the key changes; {@link Long#MAX_VALUE} if never. */
  public long endOf(SecretHash offered) {
    long end = lifetime.endMillis() == 0 ? Long.MAX_VALUE : lifetime.endMillis();
    return secrets.current().isSame(offered) ? end : Math.min(end, formerEndMillis());
  }

  /** Returns whether the secret from before the last rotation is still valid. */
  public boolean acceptsFormerSecret(long millis) {
    return secrets.former() != null && millis < formerEndMillis();
  }

  private long formerEndMillis() {
    return unconfirmed ? Long.MAX_VALUE : secrets.formerEndMillis();
  }

  /** Returns the secret that the key's holder is known to have, which a rotation replaces. */
  public SecretHash secretInUse() {
    return unconfirmed ? Objects.requireNonNull(secrets.former()) : secrets.current();
  }

  /** Returns whether this is the new secret, and its first use must still be recorded. */
  public boolean awaits(SecretHash offered) {
    return unconfirmed && secrets.current().isSame(offered);
  }

  ApiKeyRecord rotated(
      SecretHash next, long overlapEndMillis, boolean byItself, Envelope envelope) {
    Secrets both = new Secrets(next, secretInUse(), overlapEndMillis);
    ProposalId change = ProposalId.of(envelope);
    return new ApiKeyRecord(
        id, tenant, terms, both, lifetime, usedMillis, change, makersRates, byItself);
  }

  ApiKeyRecord with(Terms changed, long endMillis) {
    Lifetime life = new Lifetime(lifetime.createdMillis(), lifetime.createdBy(), endMillis);
    return new ApiKeyRecord(
        id, tenant, changed, secrets, life, usedMillis, lastChange, makersRates, unconfirmed);
  }

  ApiKeyRecord confirmed() {
    return new ApiKeyRecord(
        id, tenant, terms, secrets, lifetime, usedMillis, lastChange, makersRates, false);
  }

  ApiKeyRecord sharing(List<Rate> rates) {
    return new ApiKeyRecord(
        id, tenant, terms, secrets, lifetime, usedMillis, lastChange, rates, unconfirmed);
  }

  ApiKeyRecord used(long millis) {
    return new ApiKeyRecord(
        id, tenant, terms, secrets, lifetime, millis, lastChange, makersRates, unconfirmed);
  }
}
