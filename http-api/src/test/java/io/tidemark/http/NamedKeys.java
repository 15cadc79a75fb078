package io.tidemark.http;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.KeyChange;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's real admission, to which a test may present a key's short name instead of its text. */
public final class NamedKeys implements Admission {

  private static final ApiKeyText ROOT = key("bootstrap");

  private final Supplier<InMemoryNode> node;
  private final Map<String, TenantId> tenants = new ConcurrentHashMap<>();
  private final AtomicInteger resets = new AtomicInteger();

  NamedKeys(Supplier<InMemoryNode> node) {
    this.node = node;
  }

  /** Returns the key that a name stands for. */
  static ApiKeyText key(String name) {
    String id = name.replace("-", "") + "0".repeat(AccessKeyId.LENGTH);
    return ApiKeyText.of(
        new AccessKeyId(id.substring(0, AccessKeyId.LENGTH)), new byte[ApiKeyText.SECRET_BYTES]);
  }

  /** Creates a key and its tenant. The first key makes the cluster enforce access. */
  public void create(String name, TenantId tenant, Grants grants) {
    commit(TenantId.DEFAULT, new AccessCommand.BootstrapAccess(ROOT.id(), ROOT.hash()));
    if (!tenant.equals(TenantId.DEFAULT)) {
      commit(TenantId.DEFAULT, new AccessCommand.PutTenant(tenant, TenantLimits.NONE));
    }
    ApiKeyText key = key(name);
    tenants.put(name, tenant);
    commit(
        tenant, new AccessCommand.CreateKey(key.id(), key.hash(), name, grants, List.of(), 0, 0));
  }

  /** Sets the limits of a tenant that has a key. */
  public void limit(TenantId tenant, TenantLimits limits) {
    commit(TenantId.DEFAULT, new AccessCommand.PutTenant(tenant, limits));
  }

  public void setGrants(String name, Grants grants) {
    KeyChange change = new KeyChange(null, grants, null, null, null);
    commit(
        Objects.requireNonNull(tenants.get(name)),
        new AccessCommand.UpdateKey(key(name).id(), change, Precondition.none()));
  }

  public void revoke(String name) {
    commit(Objects.requireNonNull(tenants.get(name)), new AccessCommand.RevokeKey(key(name).id()));
  }

  /** Changes the mode of a cluster that has a key. */
  void setMode(AccessMode mode) {
    commit(TenantId.DEFAULT, new AccessCommand.SetAccessMode(mode));
  }

  void reset() {
    tenants.clear();
    resets.incrementAndGet();
  }

  private void commit(TenantId tenant, Command command) {
    node.get().commit(new RequestContext(tenant, "key:" + ROOT.id(), ""), command);
  }

  private Credential resolve(Credential given) {
    String name = given.text();
    return name != null && tenants.containsKey(name)
        ? new Credential(key(name).reveal(), given.from(), given.tenant(), given.mustBeValid())
        : given;
  }

  private Admission real() {
    return node.get().admission();
  }

  @Override
  public @Nullable Caller authenticateCached(Credential credential) {
    return real().authenticateCached(resolve(credential));
  }

  @Override
  public Result<Caller> authenticate(Credential credential) {
    return real().authenticate(resolve(credential));
  }

  @Override
  public Result<Caller> switchTenant(Caller caller, TenantId tenant) {
    return real().switchTenant(caller, tenant);
  }

  @Override
  public Caller forConfidential(Caller caller) {
    return real().forConfidential(caller);
  }

  @Override
  public @Nullable Problem refusal(
      Caller caller, Permission permission, @Nullable NamespaceName namespace) {
    return real().refusal(caller, permission, namespace);
  }

  @Override
  public boolean isInForce(Permission permission) {
    return real().isInForce(permission);
  }

  @Override
  public @Nullable Problem confirm(Permission permission) {
    return real().confirm(permission);
  }

  /** Connections outlive a node, and must not keep the callers that it authenticated. */
  @Override
  public long generation() {
    return ((long) resets.get() << Integer.SIZE) + real().generation();
  }

  @Override
  public AccessMode mode() {
    return real().mode();
  }
}
