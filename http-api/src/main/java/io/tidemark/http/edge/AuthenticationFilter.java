package io.tidemark.http.edge;

import static io.tidemark.http.problem.ApiError.valueOrThrow;

import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.RouteMatch;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.PublicRoute;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates and authorizes every routed request before it runs. Public routes skip the check. A
 * route that declares neither a permission nor public access always fails.
 */
@Singleton
final class AuthenticationFilter {

  private static final String TENANT = "tenant";

  private final Admission admission;
  private final RequestContexts contexts;

  AuthenticationFilter(Admission admission, RequestContexts contexts) {
    this.contexts = contexts;
    this.admission = admission;
  }

  /**
   * Checks the request and returns its exchange with the authenticated caller. Blocks if this node
   * does not know the credential yet.
   */
  Exchange admit(Exchange exchange) throws ApiErrorException {
    RouteMatch<?> route =
        RouteAttributes.getRouteMatch(exchange.request())
            .orElseThrow(() -> new IllegalStateException("the request has no route"));
    if (route.getAnnotationMetadata().hasAnnotation(PublicRoute.class)) {
      return exchange;
    }
    Permission permission =
        route
            .getAnnotationMetadata()
            .enumValue(RequiresPermission.class, Permission.class)
            .orElseThrow(
                () -> new IllegalStateException(route + " declares no access requirement"));
    Problem stale = admission.confirm(permission);
    if (stale != null) {
      throw ApiError.of(stale).asException();
    }
    Caller caller = valueOrThrow(admission.authenticate(contexts.credential(exchange)));
    TenantId tenant = tenant(exchange);
    if (tenant != null) {
      caller = valueOrThrow(admission.switchTenant(caller, tenant));
    }
    NamespaceName namespace = namespace(route, permission);
    for (Permission other :
        route
            .getAnnotationMetadata()
            .enumValues(RequiresPermission.class, "or", Permission.class)) {
      if (caller.grants().allow(other, namespace == null ? null : namespace.value())) {
        permission = other;
      }
    }
    Problem refusal = admission.refusal(caller, permission, namespace);
    if (refusal != null) {
      throw ApiError.of(refusal).asException();
    }
    return exchange.withContext(new RequestContext(caller, exchange.id()));
  }

  private static @Nullable TenantId tenant(Exchange exchange) throws ApiErrorException {
    String text = exchange.parameter(TENANT).orElse(null);
    if (text == null) {
      return null;
    }
    return Requests.tenant(TENANT, text);
  }

  private static @Nullable NamespaceName namespace(RouteMatch<?> route, Permission permission)
      throws ApiErrorException {
    Object name = route.getVariableValues().get("name");
    return permission.scope() == Permission.PermissionScope.NAMESPACE && name != null
        ? Requests.namespace(name.toString())
        : null;
  }
}
