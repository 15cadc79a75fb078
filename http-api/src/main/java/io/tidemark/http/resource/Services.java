package io.tidemark.http.resource;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.Exchange;
import io.tidemark.node.NodeServices;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.log.DryRunService;
import io.tidemark.node.service.request.RequestContext;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.function.Function;

/** Gives the resources access to the node's services. */
@Singleton
public final class Services {

  private final NodeServices node;

  Services(NodeServices node) {
    this.node = node;
  }

  /** Returns the request's context, switched to {@code tenant} if one is given. */
  public RequestContext forTenant(Exchange exchange, Optional<TenantId> tenant) {
    RequestContext context = exchange.context();
    return tenant.isEmpty()
        ? context
        : context.by(node.admission().switchTenant(context.caller(), tenant.get()).orThrow());
  }

  /** Rejects the request unless the caller has the permission on the namespace. */
  public void require(Exchange exchange, Permission permission, NamespaceName namespace) {
    node.admission().require(exchange.context().caller(), permission, namespace);
  }

  /** Returns the node's services, or rejects the request while the node is starting or stopping. */
  public ServiceSet open() {
    return node.serving();
  }

  /**
   * Like {@link #open}, for the routes that work {@linkplain NodeServices#operating at any level}.
   */
  public ServiceSet operating() {
    return node.operating();
  }

  /** Makes a change, or only {@linkplain DryRunService#run tries} it. */
  public <R> R change(Exchange exchange, boolean dryRun, Function<RequestContext, R> change) {
    return dryRun
        ? open().dryRuns().run(exchange.context(), change)
        : change.apply(exchange.context());
  }
}
