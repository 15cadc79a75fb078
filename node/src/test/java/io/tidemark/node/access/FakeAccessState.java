package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grants;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ApiKeyRecord.Lifetime;
import io.tidemark.core.access.ApiKeyRecord.Secrets;
import io.tidemark.core.access.ApiKeyRecord.Terms;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Problem;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state that one node has applied, which may lag behind the quorum. */
public final class FakeAccessState implements AccessState, TokenState, Freshness {

  public static final TenantId ACME = new TenantId("acme");
  static final long START_MILLIS = 1_767_225_600_000L;

  private static final ClusterSecret SECRET = new ClusterSecret("5e".repeat(ClusterSecret.BYTES));

  private final SecureRandom random = new SecureRandom();
  private final Map<AccessKeyId, ApiKeyRecord> keys = new HashMap<>();
  private final Map<TenantId, TenantRecord> tenants = new HashMap<>();
  private final List<Runnable> committed = new ArrayList<>();
  private AccessMode mode = AccessMode.ENFORCE;

  long millis = START_MILLIS;
  boolean reachable = true;
  boolean live = true;
  int linearizableReads;

  /** A key generated for this cluster that is not stored yet. */
  ApiKeyText generateKey() {
    return new ApiKeyGenerator(SECRET, random).generate();
  }

  ApiKeyText rotated(ApiKeyText key) {
    return ApiKeyGenerator.secretFor(key.id(), random);
  }

  /** A key that this node knows. */
  ApiKeyText make(TenantId tenant, Grants grants, String... networks) {
    ApiKeyText key = generateKey();
    put(record(key, tenant, grants, 0, List.of(networks)));
    return key;
  }

  static ApiKeyRecord record(
      ApiKeyText key, TenantId tenant, Grants grants, long endMillis, List<String> networks) {
    return new ApiKeyRecord(
        key.id(),
        tenant,
        new Terms("", grants, networks, 0),
        new Secrets(key.hash(), null, 0),
        new Lifetime(START_MILLIS, "", endMillis),
        0,
        new ProposalId(1, IncarnationNumber.NONE));
  }

  /** Rotates the key's secret. The previous one stays valid until the given time. */
  static ApiKeyRecord rotated(ApiKeyRecord key, ApiKeyText next, long formerEndMillis) {
    return new ApiKeyRecord(
        key.id(),
        key.tenant(),
        new Terms("", key.terms().grants(), key.terms().networks(), 0),
        new Secrets(next.hash(), key.secrets().current(), formerEndMillis),
        new Lifetime(START_MILLIS, "", 0),
        0,
        new ProposalId(2, IncarnationNumber.NONE));
  }

  void put(ApiKeyRecord key) {
    keys.put(key.id(), key);
  }

  void remove(ApiKeyText key) {
    keys.remove(key.id());
  }

  void put(TenantId tenant, TenantLimits limits) {
    tenants.put(tenant, new TenantRecord(tenant, limits, 0, START_MILLIS, 0, 0));
  }

  void in(AccessMode next) {
    mode = next;
  }

  /** A committed change that this node learns of with its next read. */
  void commit(Runnable change) {
    committed.add(change);
  }

  /** A linearizable read. */
  @Nullable Problem read() {
    linearizableReads++;
    if (!reachable) {
      return Problem.unavailable(Problem.Code.NO_QUORUM, "nobody answers");
    }
    committed.forEach(Runnable::run);
    committed.clear();
    return null;
  }

  @Override
  public boolean isLive() {
    return live;
  }

  @Override
  public @Nullable Problem await() {
    Problem problem = read();
    live = problem == null;
    return problem;
  }

  @Override
  public AccessRecord access() {
    return new AccessRecord(mode, 1, List.of());
  }

  @Override
  public @Nullable ApiKeyRecord key(AccessKeyId id) {
    return keys.get(id);
  }

  @Override
  public @Nullable TenantRecord tenant(TenantId name) {
    return tenants.getOrDefault(
        name, name.equals(TenantId.DEFAULT) ? TenantRecord.BEGINNING : null);
  }

  @Override
  public boolean hasDeletedTenants() {
    return false;
  }

  @Override
  public boolean hasTenants() {
    return !tenants.isEmpty();
  }

  @Override
  public String clusterId() {
    return "c1";
  }

  @Override
  public @Nullable SigningKeyRecord signingKey(AccessKeyId id) {
    return null;
  }

  @Override
  public List<SigningKeyRecord> signingKeys() {
    return List.of();
  }

  @Override
  public List<TokenIssuerRecord> tokenIssuers() {
    return List.of();
  }

  @Override
  public ClusterSecret secret() {
    return SECRET;
  }

  @Override
  public long replicatedMillis() {
    return millis;
  }
}
