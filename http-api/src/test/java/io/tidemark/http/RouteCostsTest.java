package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micronaut.context.ApplicationContext;
import io.micronaut.core.annotation.NonBlocking;
import io.micronaut.web.router.Router;
import io.micronaut.web.router.UriRouteInfo;
import io.tidemark.http.annotation.Cost;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every route, including future ones, declares its {@link Cost}. */
final class RouteCostsTest {
  private static final Set<String> SIZE_PARAMETERS =
      Set.of("limit", "count", "pageSize", "pageToken");

  private static final List<UriRouteInfo<?, ?>> ROUTES = routes();

  private static List<UriRouteInfo<?, ?>> routes() {
    try (ApplicationContext context = ApplicationContext.run()) {
      return context.getBean(Router.class).uriRoutes().toList();
    }
  }

  private static void assertNone(Predicate<UriRouteInfo<?, ?>> faulty) {
    assertEquals(List.of(), ROUTES.stream().filter(faulty).map(String::valueOf).toList());
  }

  private static boolean costs(UriRouteInfo<?, ?> route, Cost.Size size) {
    return route.getAnnotationMetadata().enumValue(Cost.class, Cost.Size.class).orElse(null)
        == size;
  }

  private static boolean takesSize(UriRouteInfo<?, ?> route) {
    return Stream.of(route.getTargetMethod().getArguments())
        .anyMatch(argument -> SIZE_PARAMETERS.contains(argument.getName()));
  }

  @Test
  void everyRouteDeclaresItsCost() {
    assertTrue(ROUTES.size() > 100);
    assertNone(route -> !route.getAnnotationMetadata().hasAnnotation(Cost.class));
  }

  @Test
  void aRouteWhoseCallerChoosesASizeIsNotSmall() {
    assertTrue(ROUTES.stream().anyMatch(RouteCostsTest::takesSize));
    assertNone(route -> takesSize(route) && costs(route, Cost.Size.SMALL));
  }

  @Test
  void probesAndMetricsNeverWaitForATurn() {
    assertNone(route ->
        (route.getAnnotationMetadata().hasAnnotation(NonBlocking.class)
                || route.getUriMatchTemplate().toPathString().equals("/metrics"))
            && !costs(route, Cost.Size.SMALL));
  }
}
