package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rules that apply to every route, including future ones. */
final class AnyRouteTest extends SharedServer {

  /** A route that takes a body. */
  record Route(String method, String path) {}

  private static List<Route> withBody() {
    List<Route> routes =
        AccessTest.ROUTES.stream()
            .filter(route -> !route.startsWith("GET "))
            .map(route -> route.replaceAll("\\{[^}]*}", "n2").split(" ", 2))
            .map(parts -> new Route(parts[0], parts[1]))
            .toList();
    assertTrue(routes.size() > 10, routes::toString);
    return routes;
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
    return reply.json().path("detail").asString();
  }

  private static Reply send(Route route, String contentType) throws Exception {
    server.node.reset();
    return server.send(
        route.method(), route.path(), BodyPublishers.ofString("{}"), "Content-Type", contentType);
  }
}
