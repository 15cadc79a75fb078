package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micronaut.context.ApplicationContext;
import io.micronaut.web.router.Router;
import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rules that apply to every route, including future ones. */
final class AnyRouteTest {

  private static RunningServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new RunningServer();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** A route that takes a body. */
  record Route(String method, String path) {}

  private static List<Route> withBody() {
    try (ApplicationContext context =
        ApplicationContext.builder().banner(false).deduceEnvironment(false).start()) {
      List<Route> routed =
          context
              .getBean(Router.class)
              .uriRoutes()
              .filter(route -> !List.of("GET", "HEAD").contains(route.getHttpMethodName()))
              .map(
                  route ->
                      new Route(
                          route.getHttpMethodName(),
                          route.getUriMatchTemplate().toPathString().replaceAll("\\{[^}]*}", "n2")))
              .toList();
      assertTrue(routed.size() > 10, routed::toString);
      return Stream.concat(routed.stream(), Stream.of(new Route("POST", "/generate"))).toList();
    }
  }

  /** {@code curl -d} labels JSON as a form. */
  @ParameterizedTest
  @MethodSource("withBody")
  void aBodyIsParsedAsJsonRegardlessOfItsContentType(Route route) throws Exception {
    Reply json = send(route, "application/json");
    for (String type :
        List.of(
            "application/x-www-form-urlencoded",
            "multipart/form-data; boundary=x",
            "text/plain",
            "no type at all",
            ";;;")) {
      Reply reply = send(route, type);
      assertEquals(json.status(), reply.status(), () -> type + ": " + reply.body());
      assertEquals(detail(json), detail(reply), type);
    }
  }

  private static String detail(Reply reply) {
    return reply.json().path("detail").asText();
  }

  private static Reply send(Route route, String contentType) throws Exception {
    server.node.reset();
    return server.send(
        route.method(), route.path(), BodyPublishers.ofString("{}"), "Content-Type", contentType);
  }
}
