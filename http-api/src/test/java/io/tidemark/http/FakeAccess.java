package io.tidemark.http;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyId;
import io.tidemark.access.KeyText;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.AccessControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps keys and tenants in maps, and judges nobody. */
final class FakeAccess implements AccessControl {

  static final String PROOF = "what stands in the file";
  static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");

  private static final Propagation IN_FORCE =
      new Propagation(
          List.of(new NodeName("n1"), new NodeName("n2")),
          List.of(new NodeName("n3")),
          NOW.plusSeconds(60));

  private final Map<KeyId, KeyRecord> keys = new TreeMap<>();
  private final Map<TenantId, TenantRecord> tenants =
      new TreeMap<>(Map.of(TenantId.DEFAULT, TenantRecord.BEGINNING));
  private AccessMode mode = AccessMode.OFF;
  private int drawn;

  @Override
  public Path proofFile() {
    return Path.of("/var/lib/tidemark/access.proof");
  }

  @Override
  public synchronized Result<AccessStatus> access(RequestContext context) {
    return Result.of(
        new AccessStatus(
            mode,
            1,
            List.of(
                new Denial(
                    Principal.ANONYMOUS,
                    "10.0.0.7",
                    Permission.ISSUE,
                    new NamespaceName("orders"),
                    "",
                    12,
                    NOW))));
  }

  @Override
  public synchronized Result<Changed<AccessMode>> setMode(RequestContext context, AccessMode next) {
    mode = next;
    return Result.of(new Changed<>(mode, IN_FORCE));
  }

  @Override
  public Result<Issued> resetRootKey(RequestContext context, String proof) {
    return proof.equals(PROOF)
        ? createKey(context, "root", Grants.ROOT, List.of(), 0, Optional.empty())
        : Result.failure(Problem.refused(Problem.Code.CREDENTIALS_INVALID, "no proof"));
  }

  @Override
  public synchronized Result<Issued> createKey(
      RequestContext context,
      String description,
      Grants grants,
      List<String> networks,
      long idsPerSecond,
      Optional<Duration> life) {
    KeyText key = KeyText.of(new KeyId("%016d".formatted(++drawn)), new byte[KeyText.SECRET_BYTES]);
    KeyRecord record =
        new KeyRecord(
            key.id(),
            context.tenant(),
            description,
            grants,
            networks,
            idsPerSecond,
            key.hash(),
            null,
            0,
            NOW.toEpochMilli(),
            context.principal(),
            life.map(time -> NOW.plus(time).toEpochMilli()).orElse(0L),
            0,
            1,
            IncarnationNumber.NONE);
    keys.put(key.id(), record);
    return Result.of(new Issued(key, record, IN_FORCE));
  }

  @Override
  public Result<Issued> rotateKey(RequestContext context, KeyId id, Duration overlap) {
    return switch (key(context, id)) {
      case Result.Failure<KeyRecord>(Problem problem) -> Result.failure(problem);
      case Result.Success<KeyRecord>(KeyRecord key) ->
          Result.of(new Issued(KeyText.of(id, new byte[KeyText.SECRET_BYTES]), key, IN_FORCE));
    };
  }

  @Override
  public synchronized Result<Changed<KeyId>> revokeKey(RequestContext context, KeyId id) {
    return keys.remove(id) == null ? unknown() : Result.of(new Changed<>(id, IN_FORCE));
  }

  @Override
  public synchronized Result<KeyRecord> key(RequestContext context, KeyId id) {
    KeyRecord key = keys.get(id);
    return key == null ? unknown() : Result.of(key);
  }

  @Override
  public synchronized Result<List<KeyRecord>> keys(
      RequestContext context, @Nullable KeyId after, int limit) {
    List<KeyRecord> page = new ArrayList<>();
    keys.forEach(
        (id, key) -> {
          if ((after == null || id.compareTo(after) > 0) && page.size() < limit) {
            page.add(key);
          }
        });
    return Result.of(page);
  }

  @Override
  public Result<Verdict> check(
      RequestContext context, KeyId id, Permission permission, Optional<NamespaceName> namespace) {
    return switch (key(context, id)) {
      case Result.Failure<KeyRecord>(Problem problem) -> Result.failure(problem);
      case Result.Success<KeyRecord>(KeyRecord key) -> {
        Grant grant =
            key.grants()
                .by(permission, namespace.map(NamespaceName::value).orElse(null))
                .orElse(null);
        yield Result.of(new Verdict(grant != null, grant, grant == null ? "no" : "yes"));
      }
    };
  }

  @Override
  public synchronized Result<TenantChange> putTenant(
      RequestContext context, TenantId name, TenantLimits limits) {
    TenantRecord tenant = new TenantRecord(name, limits, 0, NOW.toEpochMilli(), 0, 0);
    tenants.put(name, tenant);
    return Result.of(new TenantChange(tenant, true, IN_FORCE));
  }

  @Override
  public synchronized Result<Changed<TenantId>> deleteTenant(
      RequestContext context, TenantId name) {
    tenants.remove(name);
    return Result.of(new Changed<>(name, IN_FORCE));
  }

  @Override
  public synchronized Result<TenantRecord> tenant(RequestContext context, TenantId name) {
    TenantRecord tenant = tenants.get(name);
    return tenant == null ? unknown() : Result.of(tenant);
  }

  @Override
  public synchronized Result<List<TenantRecord>> tenants(RequestContext context) {
    return Result.of(List.copyOf(tenants.values()));
  }

  private static <T> Result<T> unknown() {
    return Result.failure(Problem.refused(Problem.Code.KEY_NOT_FOUND, "there is none"));
  }
}
