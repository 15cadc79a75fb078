package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Keeps {@code docs/reference/routes.md} in step with the OpenAPI document. Run it with {@code
 * -Dgolden.write=true} to regenerate the page.
 */
final class RoutesPageTest extends SharedServer {
  private static final Path PAGE = Path.of("../docs/reference/routes.md");
  private static final String INTRODUCTION =
      """
      # Routes

      <!-- RoutesPageTest generates this page from /openapi.json. -->

      For the fields of each route, open `/docs` on any node, or see the
      [HTTP API](http-api.md). [Permissions](permissions.md) shows which roles can use each route.
      """;

  @Test
  void thePageListsEveryOperation() throws Exception {
    JsonNode document;
    document = server.send("GET", "/openapi.json", BodyPublishers.noBody()).json();
    StringBuilder page = new StringBuilder(INTRODUCTION);
    for (JsonNode tag : document.path("tags")) {
      page.append(section(tag.path("name").asString(), document.path("paths")));
    }
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(PAGE, page);
    }
    assertEquals(
        page.toString(), Files.readString(PAGE), "regenerate the page with -Dgolden.write=true");
  }

  private static String section(String tag, JsonNode paths) {
    StringBuilder section = new StringBuilder("\n## " + tag + "\n\n");
    for (Map.Entry<String, JsonNode> path : paths.properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        JsonNode operation = method.getValue();
        if (operation.path("tags").path(0).asString().equals(tag)) {
          section.append(
              "- `%s %s`: %s\n"
                  .formatted(
                      method.getKey().toUpperCase(Locale.ROOT),
                      path.getKey(),
                      operation.path("summary").asString()));
        }
      }
    }
    return section.toString();
  }
}
