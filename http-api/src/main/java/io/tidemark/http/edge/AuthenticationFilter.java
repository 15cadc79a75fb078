package io.tidemark.http.edge;

import io.micronaut.http.server.netty.NettyHttpRequest;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.RouteMatch;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Confidential;
import io.tidemark.http.annotation.PublicRoute;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.http.capacity.WaitingRequests.Kind;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates and authorizes every routed request before it runs. Public routes skip the check. A
 * route that declares neither a permission nor public access always fails.
 */
@Singleton
final class AuthenticationFilter {

  private static final String TENANT = "tenant";
  private static final String DRY_RUN = "dry_run";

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
  Exchange admit(Exchange exchange) {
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
      throw new ProblemException(stale);
    }
    Caller caller = admission.authenticate(contexts.credential(exchange)).orThrow();
    TenantId tenant = tenant(exchange);
    if (tenant != null) {
      caller = admission.switchTenant(caller, tenant).orThrow();
    }
    NamespaceName namespace = namespace(route, permission);
    permission = held(route, "or", caller, namespace).orElse(permission);
    RequestContext context = exchange.context();
    Optional<Permission> toTry = held(route, "dryRun", caller, namespace);
    if (toTry.isPresent() && Requests.flag(DRY_RUN, exchange.parameter(DRY_RUN).orElse(null))) {
      permission = toTry.get();
      context = context.asDryRun();
    }
    if (permission.isConfidential()
        || route.getAnnotationMetadata().hasAnnotation(Confidential.class)) {
      caller = admission.forConfidential(caller);
    }
    admission.require(caller, permission, namespace);
    return exchange.withContext(context.by(caller));
  }

  /** Returns the last permission in a member of the route's annotation that the caller has. */
  private static Optional<Permission> held(
      RouteMatch<?> route, String member, Caller caller, @Nullable NamespaceName namespace) {
    return Stream.of(
            route
                .getAnnotationMetadata()
                .enumValues(RequiresPermission.class, member, Permission.class))
        .filter(each -> caller.grants().allow(each, namespace == null ? null : namespace.value()))
        .reduce((_, last) -> last);
  }

  /** Returns the request's claim to a thread, from memory. It grants no access. */
  Claim claim(Exchange exchange) {
    Permission permission =
        RouteAttributes.getRouteMatch(exchange.request())
            .flatMap(route ->
                route.getAnnotationMetadata().enumValue(RequiresPermission.class, Permission.class))
            .orElse(null);
    boolean operates =
        permission != null
            && (permission == Permission.KEYS
                || permission.scope() == Permission.PermissionScope.CLUSTER);
    boolean polls =
        exchange.request() instanceof NettyHttpRequest<?> netty
            && LongPolls.matches(netty.getNativeRequest());
    return new Claim(knownCaller(exchange), polls ? Kind.LONG_POLL : Kind.BLOCKING, operates);
  }

  private Caller knownCaller(Exchange exchange) {
    try {
      Credential credential = contexts.credential(exchange);
      Caller caller = admission.authenticateCached(credential);
      return caller == null ? Caller.pending(credential) : caller;
    } catch (ProblemException e) {
      return Caller.unknown(false, "", ""); // admit reports the problem.
    }
  }

  private static @Nullable TenantId tenant(Exchange exchange) {
    String text = exchange.parameter(TENANT).orElse(null);
    if (text == null) {
      return null;
    }
    return Requests.tenant(TENANT, text);
  }

  private static @Nullable NamespaceName namespace(RouteMatch<?> route, Permission permission) {
    Object name = route.getVariableValues().get("name");
    return permission.scope() == Permission.PermissionScope.NAMESPACE && name != null
        ? Requests.namespace(name.toString())
        : null;
  }
}
