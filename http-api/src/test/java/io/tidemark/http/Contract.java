package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.tidemark.http.RunningServer.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Validates the requests and responses of this package's tests against the OpenAPI document. */
final class Contract {

  /** The document, which is the same for every server. */
  static final JsonNode DOCUMENT = document();

  private static final String ADDRESS = "https://tidemark.test/openapi.json";
  private static final String PROBLEM = "application/problem+json";

  /** Values have several accepted forms, so only the field names of a request are checked. */
  private static final Set<String> OF_REQUESTS = Set.of("additionalProperties", "required");

  private static final SchemaRegistry SCHEMAS =
      SchemaRegistry.withDefaultDialect(
          SpecificationVersion.DRAFT_2020_12,
          registry -> registry.schemas(Map.of(ADDRESS, closed(DOCUMENT).toString())));

  private static final List<Operation> OPERATIONS = operations();

  private Contract() {}

  /**
   * A route in the document.
   *
   * @param literals the number of path characters outside of variables
   */
  private record Operation(String method, Pattern path, int literals, JsonNode json) {}

  /** Checks that a successful response is documented, and that an error is a problem. */
  static void checkResponse(String method, String target, Reply reply) {
    String type = reply.header("Content-Type").replaceAll(";.*", "");
    Optional<Operation> operation = operation(method, target);
    if (type.equals(PROBLEM)) {
      checkSchema("Problem", reply.body());
    } else if (operation.isPresent() && !reply.body().isEmpty()) {
      JsonNode content =
          operation.get().json().at("/responses/%d/content".formatted(reply.status()));
      String call = "%s %s: %d %s".formatted(method, target, reply.status(), type);
      assertTrue(content.has(type), () -> call + " is not described");
      String schema = content.path(type).at("/schema/$ref").asString();
      if (!schema.isEmpty()) {
        assertEquals(List.of(), errors(schema, reply.body()), () -> call + " " + reply.body());
      }
    }
  }

  /** Checks that the fields of an accepted body are documented. */
  static void checkRequest(String method, String target, String body, Reply reply) {
    String schema =
        operation(method, target)
            .map(found -> found.json().at("/requestBody/content/application~1json/schema/$ref"))
            .map(JsonNode::asString)
            .orElse("");
    if (reply.status() < 300 && !schema.isEmpty() && body.startsWith("{")) {
      assertEquals(
          List.of(),
          errors(schema, body).stream()
              .filter(error -> OF_REQUESTS.contains(error.getKeyword()))
              .toList(),
          body);
    }
  }

  /** Checks a body against the schema with this name. */
  static void checkSchema(String name, String body) {
    assertEquals(List.of(), errors("#/components/schemas/" + name, body), body);
  }

  private static List<Error> errors(String schema, String body) {
    return SCHEMAS.getSchema(SchemaLocation.of(ADDRESS + schema)).validate(body, InputFormat.JSON);
  }

  private static Optional<Operation> operation(String method, String target) {
    String path = target.replaceAll("\\?.*", "");
    return OPERATIONS.stream()
        .filter(operation -> operation.method().equals(method))
        .filter(operation -> operation.path().matcher(path).matches())
        .max(Comparator.comparingInt(Operation::literals));
  }

  private static List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    DOCUMENT
        .path("paths")
        .forEachEntry((path, methods) ->
            methods.forEachEntry((method, json) ->
                operations.add(
                    new Operation(
                        method.toUpperCase(Locale.ROOT),
                        pattern(path),
                        path.replaceAll("\\{\\w+}", "").length(),
                        json))));
    return operations;
  }

  /** The last variable may contain slashes. */
  private static Pattern pattern(String path) {
    return Pattern.compile(path.replaceAll("\\{\\w+}$", ".+").replaceAll("\\{\\w+}", "[^/]+"));
  }

  /** Returns a copy of the document that forbids undocumented response fields. */
  private static JsonNode closed(JsonNode document) {
    JsonNode schemas = document.deepCopy().path("components");
    for (JsonNode schema : schemas.path("schemas")) {
      if (!schema.path("properties").isEmpty()) {
        ((ObjectNode) schema).put("additionalProperties", false);
      }
    }
    // Each action adds fields of its own.
    ((ObjectNode) schemas.at("/schemas/Event")).put("additionalProperties", true);
    // Deliberately undocumented.
    ((ObjectNode) schemas.at("/schemas/Version/properties")).putObject("java");
    return JsonNodeFactory.instance.objectNode().set("components", schemas);
  }

  private static JsonNode document() {
    try (RunningServer server = new RunningServer();
        InputStream document =
            URI.create("http://127.0.0.1:%d/openapi.json".formatted(server.server.port()))
                .toURL()
                .openStream()) {
      return new JsonMapper().readTree(document);
    } catch (IOException e) {
      throw new AssertionError("no document", e);
    }
  }
}
