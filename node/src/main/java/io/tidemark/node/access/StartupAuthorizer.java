package io.tidemark.node.access;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import java.net.InetAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Delegates to a {@link Authorizer} once the node has one. Before a node has read its state, it
 * can't check permissions. Until then it reports its status to every caller, and allows operator
 * requests only from its own machine. No other service is ready anyway.
 */
public final class StartupAuthorizer implements Admission {

  private final Supplier<@Nullable Authorizer> authorizer;

  /** Creates a wrapper; the supplier returns null until the authorizer exists. */
  public StartupAuthorizer(Supplier<@Nullable Authorizer> authorizer) {
    this.authorizer = authorizer;
  }

  @Override
  public @Nullable Caller authenticateCached(Credential credential) {
    Authorizer open = authorizer.get();
    return open == null ? waiting(credential) : open.authenticateCached(credential);
  }

  @Override
  public Result<Caller> authenticate(Credential credential) {
    Authorizer open = authorizer.get();
    return open == null ? Result.of(waiting(credential)) : open.authenticate(credential);
  }

  @Override
  public Result<Caller> switchTenant(Caller caller, TenantId tenant) {
    Authorizer open = authorizer.get();
    return open == null ? Result.failure(starting()) : open.switchTenant(caller, tenant);
  }

  @Override
  public Caller forConfidential(Caller caller) {
    Authorizer open = authorizer.get();
    return open == null ? caller : open.forConfidential(caller);
  }

  @Override
  public @Nullable Problem refusal(
      Caller caller, Permission permission, @Nullable NamespaceName namespace) {
    Authorizer open = authorizer.get();
    if (open != null) {
      return open.refusal(caller, permission, namespace);
    }
    return permission == Permission.OPERATE && !caller.open() ? starting() : null;
  }

  @Override
  public void deny(Caller caller, Permission permission, String detail) {
    Authorizer open = authorizer.get();
    if (open == null) {
      throw new ProblemException(starting());
    }
    open.deny(caller, permission, detail);
  }

  /** Nothing that a starting node serves requires confirmed state. */
  @Override
  public boolean isInForce(Permission permission) {
    Authorizer open = authorizer.get();
    return open == null || open.isInForce(permission);
  }

  @Override
  public @Nullable Problem confirm(Permission permission) {
    Authorizer open = authorizer.get();
    return open == null ? null : open.confirm(permission);
  }

  /** Until the mode is known, it is the strictest. */
  @Override
  public AccessMode mode() {
    Authorizer open = authorizer.get();
    return open == null ? AccessMode.ENFORCE : open.mode();
  }

  @Override
  public long generation() {
    Authorizer open = authorizer.get();
    return open == null ? -1 : open.generation();
  }

  private static Caller waiting(Credential credential) {
    InetAddress from = credential.from();
    return Caller.unknown(
        Credential.isLocal(from) && !credential.mustBeValid(), "", from.getHostAddress());
  }

  private static Problem starting() {
    return Problem.unavailable(
        Problem.Code.NOT_READY,
        "the node is starting and can't check permissions yet; only callers on its own machine, at"
            + " 127.0.0.1 or ::1, may do this");
  }
}
