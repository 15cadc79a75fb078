package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.http.edge.RouteTemplates;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RouteTemplatesTest extends SharedServer {

  @Test
  void everyDocumentedRouteIsFoundByItsPaths() throws Exception {
    var routes = ok(server.get("/openapi.json")).path("paths").properties();
    assertFalse(routes.isEmpty());
    for (var route : routes) {
      String path = route.getKey().replaceAll("\\{[^}]+}", "a.b%2F1");
      for (var operation : route.getValue().properties()) {
        String method = operation.getKey().toUpperCase(Locale.ROOT);
        assertEquals(Optional.of(route.getKey()), RouteTemplates.find(method, path), method);
      }
    }
  }

  @Test
  void otherPathsHaveNoRoute() {
    for (String path : List.of("/v1/nothing/1", "/%zz", "*")) {
      assertEquals(Optional.empty(), RouteTemplates.find("GET", path), path);
    }
  }

  @Test
  void aMalformedOrLongValueStillHasItsRoute() {
    for (String id : List.of("%zz", "a".repeat(8_000))) {
      assertEquals(
          Optional.of("/v1/transactions/{id}"),
          RouteTemplates.find("GET", "/v1/transactions/" + id));
    }
  }
}
