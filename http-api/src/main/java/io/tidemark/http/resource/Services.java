package io.tidemark.http.resource;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.node.service.NodeServices;
import io.tidemark.node.service.ServingNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Gives the resources access to the node's services. */
@Singleton
public final class Services {

  private final NodeServices node;

  Services(NodeServices node) {
    this.node = node;
  }

  /** Returns the request's context, switched to {@code tenant} if one is given. */
  public RequestContext forTenant(Exchange exchange, Optional<TenantId> tenant)
      throws ApiErrorException {
    RequestContext context = exchange.context();
    return tenant.isEmpty()
        ? context
        : new RequestContext(
            ApiError.valueOrThrow(node.admission().switchTenant(context.caller(), tenant.get())),
            context.requestId());
  }

  /** Rejects the request unless the caller has the permission on the namespace. */
  public void require(Exchange exchange, Permission permission, NamespaceName namespace)
      throws ApiErrorException {
    Problem refusal = node.admission().refusal(exchange.context().caller(), permission, namespace);
    if (refusal != null) {
      throw ApiError.of(refusal).asException();
    }
  }

  /** Returns the node's services, or rejects the request while the node is starting or stopping. */
  public ServingNode open() throws ApiErrorException {
    return ApiError.valueOrThrow(node.serving());
  }
}
