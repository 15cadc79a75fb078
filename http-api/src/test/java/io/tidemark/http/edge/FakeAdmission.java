package io.tidemark.http.edge;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Admits every request until a test creates a key. */
public final class FakeAdmission implements Admission {

  private final Map<String, Caller> callers = new ConcurrentHashMap<>();
  private final AtomicLong generation = new AtomicLong();

  /** Creates a key. From now on, requests need a key. */
  public void make(String key, TenantId tenant, Grants grants) {
    callers.put(
        key,
        new Caller(new Principal("key:" + key), tenant, grants, false, "", "", IdQuota.UNLIMITED));
    renew();
  }

  /** Revokes a key. */
  public void end(String key) {
    callers.remove(key);
    renew();
  }

  /** Deletes all keys, so that every request is admitted again. */
  public void open() {
    callers.clear();
    renew();
  }

  /** Invalidates cached authentication results. */
  public void renew() {
    generation.incrementAndGet();
  }

  @Override
  public Caller authenticateCached(Credential credential) {
    String text = credential.text();
    if (callers.isEmpty()) {
      return Caller.ANYONE;
    }
    return text == null
        ? Caller.unknown(false, "", "")
        : callers.getOrDefault(text, Caller.unknown(false, "nobody has this key", ""));
  }

  @Override
  public Result<Caller> authenticate(Credential credential) {
    return Result.of(authenticateCached(credential));
  }

  @Override
  public Result<Caller> switchTenant(Caller caller, TenantId tenant) {
    return caller.grants().isRoot()
        ? Result.of(caller.in(tenant))
        : Result.failure(Problem.refused(Problem.Code.NOT_ALLOWED, "only a root key may"));
  }

  @Override
  public Caller forConfidential(Caller caller) {
    return caller;
  }

  @Override
  public @Nullable Problem refusal(
      Caller caller, Permission permission, @Nullable NamespaceName namespace) {
    if (caller.may(permission, namespace)) {
      return null;
    }
    Problem.Code code =
        !caller.fault().isEmpty()
            ? Problem.Code.CREDENTIALS_INVALID
            : caller.isAnonymous() ? Problem.Code.CREDENTIALS_REQUIRED : Problem.Code.NOT_ALLOWED;
    return Problem.refused(
        code,
        caller.fault().isEmpty()
            ? "permission %s is missing".formatted(permission.word())
            : caller.fault());
  }

  @Override
  public boolean isInForce(Permission permission) {
    return true;
  }

  @Override
  public @Nullable Problem confirm(Permission permission) {
    return null;
  }

  @Override
  public long generation() {
    return generation.get();
  }

  @Override
  public AccessMode mode() {
    return callers.isEmpty() ? AccessMode.OFF : AccessMode.ENFORCE;
  }
}
