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
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.RequestContext;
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

  private static final InForce IN_FORCE =
      new InForce(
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
  public synchronized Answer<Standing> access(RequestContext context) {
    return Answer.of(
        new Standing(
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
  public synchronized Answer<Changed<AccessMode>> setMode(RequestContext context, AccessMode next) {
    mode = next;
    return Answer.of(new Changed<>(mode, IN_FORCE));
  }

  @Override
  public Answer<Issued> resetRootKey(RequestContext context, String proof) {
    return proof.equals(PROOF)
        ? createKey(context, "root", Grants.ROOT, List.of(), 0, Optional.empty())
        : Answer.denied(Problem.refused(Problem.Code.CREDENTIALS_INVALID, "no proof"));
  }

  @Override
  public synchronized Answer<Issued> createKey(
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
    return Answer.of(new Issued(key, record, IN_FORCE));
  }

  @Override
  public Answer<Issued> rotateKey(RequestContext context, KeyId id, Duration overlap) {
    return switch (key(context, id)) {
      case Answer.Denied<KeyRecord>(Problem problem) -> Answer.denied(problem);
      case Answer.Granted<KeyRecord>(KeyRecord key) ->
          Answer.of(new Issued(KeyText.of(id, new byte[KeyText.SECRET_BYTES]), key, IN_FORCE));
    };
  }

  @Override
  public synchronized Answer<Changed<KeyId>> revokeKey(RequestContext context, KeyId id) {
    return keys.remove(id) == null ? unknown() : Answer.of(new Changed<>(id, IN_FORCE));
  }

  @Override
  public synchronized Answer<KeyRecord> key(RequestContext context, KeyId id) {
    KeyRecord key = keys.get(id);
    return key == null ? unknown() : Answer.of(key);
  }

  @Override
  public synchronized Answer<List<KeyRecord>> keys(
      RequestContext context, @Nullable KeyId after, int limit) {
    List<KeyRecord> page = new ArrayList<>();
    keys.forEach(
        (id, key) -> {
          if ((after == null || id.compareTo(after) > 0) && page.size() < limit) {
            page.add(key);
          }
        });
    return Answer.of(page);
  }

  @Override
  public Answer<Verdict> check(
      RequestContext context, KeyId id, Permission permission, Optional<NamespaceName> namespace) {
    return switch (key(context, id)) {
      case Answer.Denied<KeyRecord>(Problem problem) -> Answer.denied(problem);
      case Answer.Granted<KeyRecord>(KeyRecord key) -> {
        Grant grant =
            key.grants()
                .by(permission, namespace.map(NamespaceName::value).orElse(null))
                .orElse(null);
        yield Answer.of(new Verdict(grant != null, grant, grant == null ? "no" : "yes"));
      }
    };
  }

  @Override
  public synchronized Answer<TenantChange> putTenant(
      RequestContext context, TenantId name, TenantLimits limits) {
    TenantRecord tenant = new TenantRecord(name, limits, 0, NOW.toEpochMilli(), 0, 0);
    tenants.put(name, tenant);
    return Answer.of(new TenantChange(tenant, true, IN_FORCE));
  }

  @Override
  public synchronized Answer<Changed<TenantId>> deleteTenant(
      RequestContext context, TenantId name) {
    tenants.remove(name);
    return Answer.of(new Changed<>(name, IN_FORCE));
  }

  @Override
  public synchronized Answer<TenantRecord> tenant(RequestContext context, TenantId name) {
    TenantRecord tenant = tenants.get(name);
    return tenant == null ? unknown() : Answer.of(tenant);
  }

  @Override
  public synchronized Answer<List<TenantRecord>> tenants(RequestContext context) {
    return Answer.of(List.copyOf(tenants.values()));
  }

  private static <T> Answer<T> unknown() {
    return Answer.denied(Problem.refused(Problem.Code.KEY_NOT_FOUND, "there is none"));
  }
}
