package io.tidemark.http.edge;

import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.RouteMatch;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Caller;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.RequestContext;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates and authorizes every routed request before it runs. Public routes skip the check. A
 * route that declares neither a permission nor public access always fails.
 */
@Singleton
final class Doorkeeper {

  private static final String TENANT = "tenant";

  private final Admission admission;

  Doorkeeper(Admission admission) {
    this.admission = admission;
  }

  /**
   * Checks the request and returns its exchange with the authenticated caller. Blocks if this node
   * does not know the credential yet.
   */
  Exchange admit(Exchange exchange) throws RefusedException {
    RouteMatch<?> route =
        RouteAttributes.getRouteMatch(exchange.request())
            .orElseThrow(() -> new IllegalStateException("the request has no route"));
    if (route.getAnnotationMetadata().hasAnnotation(ForAnyone.class)) {
      return exchange;
    }
    Permission permission =
        route
            .getAnnotationMetadata()
            .enumValue(Needs.class, Permission.class)
            .orElseThrow(
                () -> new IllegalStateException(route + " declares no access requirement"));
    Problem stale = admission.confirm(permission);
    if (stale != null) {
      throw Refusal.of(stale).asException();
    }
    Caller caller = valueOrThrow(admission.identify(Credentials.of(exchange.request())));
    TenantId tenant = tenant(exchange);
    if (tenant != null) {
      caller = valueOrThrow(admission.into(caller, tenant));
    }
    NamespaceName namespace = namespace(route, permission);
    for (Permission other :
        route.getAnnotationMetadata().enumValues(Needs.class, "or", Permission.class)) {
      if (caller.may(other, namespace)) {
        permission = other;
      }
    }
    Problem refusal = admission.refusal(caller, permission, namespace);
    if (refusal != null) {
      throw Refusal.of(refusal).asException();
    }
    return exchange.by(new RequestContext(caller, exchange.id()));
  }

  private static @Nullable TenantId tenant(Exchange exchange) throws RefusedException {
    String text = exchange.parameter(TENANT).orElse(null);
    if (text == null) {
      return null;
    }
    return Requests.tenant(TENANT, text);
  }

  private static @Nullable NamespaceName namespace(RouteMatch<?> route, Permission permission)
      throws RefusedException {
    Object name = route.getVariableValues().get("name");
    return permission.reach() == Permission.Reach.NAMESPACE && name != null
        ? Requests.namespace(name.toString())
        : null;
  }

  private static <T> T valueOrThrow(Answer<T> result) throws RefusedException {
    return switch (result) {
      case Answer.Granted<T>(T value) -> value;
      case Answer.Denied<T>(Problem problem) -> throw Refusal.of(problem).asException();
    };
  }
}
