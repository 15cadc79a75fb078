package io.tidemark.node.access;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Caller;
import io.tidemark.node.service.Credential;
import io.tidemark.node.service.Problem;
import java.net.InetAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Delegates to a {@link Gate} once the node has one. Before a node has read its state, it can't
 * check permissions. Until then it reports its status to every caller, and allows operator requests
 * only from its own machine. No other service is ready anyway.
 */
public final class StartingGate implements Admission {

  private final Supplier<@Nullable Gate> gate;

  /** Creates a wrapper; the supplier returns null until the authorizer exists. */
  public StartingGate(Supplier<@Nullable Gate> gate) {
    this.gate = gate;
  }

  @Override
  public @Nullable Caller known(Credential credential) {
    Gate open = gate.get();
    return open == null ? waiting(credential.from()) : open.known(credential);
  }

  @Override
  public Answer<Caller> identify(Credential credential) {
    Gate open = gate.get();
    return open == null ? Answer.of(waiting(credential.from())) : open.identify(credential);
  }

  @Override
  public Answer<Caller> into(Caller caller, TenantId tenant) {
    Gate open = gate.get();
    return open == null ? Answer.denied(starting()) : open.into(caller, tenant);
  }

  @Override
  public @Nullable Problem refusal(
      Caller caller, Permission permission, @Nullable NamespaceName namespace) {
    Gate open = gate.get();
    if (open != null) {
      return open.refusal(caller, permission, namespace);
    }
    return permission == Permission.OPERATE && !caller.open() ? starting() : null;
  }

  /** Nothing that a starting node serves requires confirmed state. */
  @Override
  public boolean isInForce(Permission permission) {
    Gate open = gate.get();
    return open == null || open.isInForce(permission);
  }

  @Override
  public @Nullable Problem confirm(Permission permission) {
    Gate open = gate.get();
    return open == null ? null : open.confirm(permission);
  }

  @Override
  public long generation() {
    Gate open = gate.get();
    return open == null ? -1 : open.generation();
  }

  private static Caller waiting(InetAddress from) {
    return Caller.unknown(from.isLoopbackAddress(), "", from.getHostAddress());
  }

  private static Problem starting() {
    return Problem.unavailable(
        Problem.Code.NOT_READY,
        "the node is starting and can't check permissions yet; only callers on its own machine may"
            + " do this");
  }
}
