package io.tidemark.node.issuer;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Schema;
import io.tidemark.node.access.AccessKeyIds;
import io.tidemark.node.access.AccessState;
import io.tidemark.node.access.TokenState;
import io.tidemark.node.cluster.exchange.IssuerPoll;
import io.tidemark.node.issue.support.AppliedState;
import io.tidemark.node.service.Caches;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of the replicated state that an issuer needs. Namespaces and API keys are loaded on
 * demand, and the other access settings whole. Polls then bring only the tenants and keys that have
 * changed. Thread-safe; one thread at a time applies updates.
 *
 * <ol>
 *   <li>Everything here is at least as new as {@link #appliedIndex}.
 *   <li>That index advances only after the listener has dropped what the update invalidates.
 *   <li>After a gap nothing is kept, because any rule, mark or key may have changed.
 * </ol>
 */
public final class CachedState implements AppliedState, AccessState, TokenState {
  /** How many keys are reloaded if any may have changed. The rest load on their next use. */
  private static final int RELOADED_KEYS_MAX = 5_000;

  private final OnDemand<NamespaceKey, NamespaceRecord> namespaces =
      new OnDemand<>(NamespaceRecord.TABLE, Caches.ENTRIES_MAX);
  private final OnDemand<AccessKeyId, ApiKeyRecord> keys =
      new OnDemand<>(ApiKeyRecord.TABLE, Caches.ENTRIES_MAX);
  private final AtomicLong replicatedMillis = new AtomicLong();
  private volatile @Nullable ClusterRecord cluster;
  private volatile @Nullable AccessSettings settings;
  private volatile @Nullable Listener listener;
  private volatile long appliedIndex = IssuerPoll.FIRST;
  private volatile long holdMillisMax;

  /** Drops what a change has made invalid. It is called after this state has the change. */
  public interface Listener {
    void namespaceChanged(NamespaceKey key);

    void allNamespacesChanged();

    void accessChanged();
  }

  private record AccessSettings(
      AccessRecord access,
      Map<TenantId, TenantRecord> tenants,
      Map<AccessKeyId, SigningKeyRecord> signingKeys,
      List<TokenIssuerRecord> tokenIssuers,
      boolean hasDeletedTenants) {
    /** Applies the rows of tenants to the map, which the result shares. */
    static AccessSettings of(IssuerPoll.Access rows, Map<TenantId, TenantRecord> tenants) {
      for (IssuerPoll.Row row : rows.tenants()) {
        row.valueIn(TenantRecord.TABLE)
            .ifPresentOrElse(
                tenant -> tenants.put(tenant.name(), tenant),
                () -> tenants.remove(row.keyIn(TenantRecord.TABLE)));
      }
      return new AccessSettings(
          rows.settings().getFirst().valueIn(AccessRecord.TABLE).orElseThrow(),
          tenants,
          decode(rows.signingKeys(), SigningKeyRecord.TABLE),
          List.copyOf(decode(rows.tokenIssuers(), TokenIssuerRecord.TABLE).values()),
          rows.hasDeletedTenants());
    }

    private static <K extends Comparable<? super K>, V> Map<K, V> decode(
        List<IssuerPoll.Row> rows, TableId<K, V> table) {
      Map<K, V> decoded = new TreeMap<>();
      rows.forEach(row -> decoded.put(row.keyIn(table), row.valueIn(table).orElseThrow()));
      return decoded;
    }
  }

  /** Reports all later changes to the listener. */
  public synchronized void notifyOfChanges(Listener next) {
    listener = next;
  }

  /** Returns the next poll of a registered process. */
  IssuerPoll.Request request(
      long incarnation, String processNonce, boolean withAccess, long timeoutMillis) {
    Stream<AccessKeyId> ids =
        withAccess
            ? Stream.concat(keys.missing(), keys.loaded().limit(RELOADED_KEYS_MAX))
            : keys.missing();
    return new IssuerPoll.Request(
        incarnation,
        processNonce,
        appliedIndex,
        namespaces
            .missing()
            .map(Schema.CURRENT.encodingOf(NamespaceRecord.TABLE)::encodeKey)
            .toList(),
        ids.map(AccessKeyId::value).toList(),
        withAccess,
        true,
        timeoutMillis);
  }

  /** Applies the response to the latest {@link #request}. */
  synchronized void apply(IssuerPoll.Update update, ClusterRecord latest) {
    cluster = latest;
    holdMillisMax = update.holdMillisMax();
    observeTime(latest.replicatedTimeMillis());
    if (update.gap()) {
      namespaces.clear();
    }
    IssuerPoll.Access access = update.access();
    if (access != null) {
      applyAccess(access, update.keys());
    }
    keys.store(update.keys());
    List<NamespaceKey> changed = update.changed().stream().map(namespaces::update).toList();
    namespaces.store(update.namespaces());
    Listener notified = listener;
    if (notified != null) {
      if (update.gap()) {
        notified.allNamespacesChanged();
      }
      changed.forEach(notified::namespaceChanged);
      if (access != null) {
        notified.accessChanged();
      }
    }
    appliedIndex = update.index();
  }

  /** A new tenant has an implicit namespace, which may be cached as absent. */
  private void applyAccess(IssuerPoll.Access access, List<IssuerPoll.Row> requestedKeys) {
    List<IssuerPoll.Row> changedKeys = access.changedKeys();
    if (changedKeys == null) {
      keys.retain(requestedKeys);
      requestedKeys.forEach(keys::update);
      settings = AccessSettings.of(access, new ConcurrentHashMap<>());
      namespaces.forgetAbsent();
      return;
    }
    // Keys go first, so that a revoked one is never seen with the next tenant of the same name.
    changedKeys.forEach(keys::update);
    settings = AccessSettings.of(access, settings().tenants());
    for (IssuerPoll.Row tenant : access.tenants()) {
      namespaces.forgetAbsent(
          new NamespaceKey(tenant.keyIn(TenantRecord.TABLE), NamespaceName.DEFAULT));
    }
  }

  void observeTime(long millis) {
    replicatedMillis.accumulateAndGet(millis, Math::max);
  }

  /** Returns the log index up to which all changes are in force here. */
  public long appliedIndex() {
    return appliedIndex;
  }

  /** Returns the cluster record of the latest poll. */
  public ClusterRecord cluster() {
    return Objects.requireNonNull(cluster, "no poll yet");
  }

  /** Returns the voters' limit on how long a node may rely on a confirmation. */
  public long holdMillisMax() {
    return holdMillisMax;
  }

  /** Returns the rule of a namespace; null if it is absent, or not loaded until the next poll. */
  public @Nullable NamespaceRecord namespace(NamespaceKey key) {
    return namespaces.get(key);
  }

  /** Returns whether a namespace is known not to exist. */
  public boolean isAbsent(NamespaceKey key) {
    return namespaces.isAbsent(key);
  }

  @Override
  public boolean isAbsent(AccessKeyId id) {
    return !mayExist(id) || keys.isAbsent(id);
  }

  @Override
  public @Nullable ApiKeyRecord key(AccessKeyId id) {
    return mayExist(id) ? keys.get(id) : null;
  }

  /** Made-up ids cause no polls. Only a founder's root key has an id from outside the cluster. */
  private boolean mayExist(AccessKeyId id) {
    ClusterSecret secret = secret();
    return secret == null || access().roots().contains(id) || new AccessKeyIds(secret).isOwn(id);
  }

  @Override
  public AccessRecord access() {
    return settings().access();
  }

  @Override
  public @Nullable TenantRecord tenant(TenantId name) {
    TenantRecord stored = settings().tenants().get(name);
    return stored == null && name.equals(TenantId.DEFAULT) ? TenantRecord.BEGINNING : stored;
  }

  @Override
  public boolean hasDeletedTenants() {
    return settings().hasDeletedTenants();
  }

  @Override
  public boolean hasTenants() {
    return settings().tenants().keySet().stream().anyMatch(name -> !name.equals(TenantId.DEFAULT));
  }

  @Override
  public @Nullable ClusterSecret secret() {
    return cluster().secret();
  }

  @Override
  public int featureLevel() {
    return cluster().featureLevel();
  }

  @Override
  public long replicatedMillis() {
    return replicatedMillis.get();
  }

  /** An issuer learns marks only from its own reservations. */
  @Override
  public long highWaterMark(LineKey line) {
    return 0;
  }

  @Override
  public String clusterId() {
    return cluster().clusterId();
  }

  @Override
  public @Nullable SigningKeyRecord signingKey(AccessKeyId id) {
    return settings().signingKeys().get(id);
  }

  @Override
  public List<SigningKeyRecord> signingKeys() {
    return List.copyOf(settings().signingKeys().values());
  }

  @Override
  public List<TokenIssuerRecord> tokenIssuers() {
    return settings().tokenIssuers();
  }

  private AccessSettings settings() {
    return Objects.requireNonNull(settings, "no poll yet");
  }
}
