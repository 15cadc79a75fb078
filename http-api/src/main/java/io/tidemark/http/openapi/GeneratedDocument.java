package io.tidemark.http.openapi;

import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The OpenAPI document that micronaut-openapi generates from the resources during compilation. */
final class GeneratedDocument {

  private static final String RESOURCE = "/META-INF/swagger/openapi.json";

  /**
   * One route in the document.
   *
   * @param route method and path, such as {@code GET /v1/leases/{name}}
   */
  record Operation(String route, ObjectNode json) {}

  private final ObjectNode json;

  private GeneratedDocument(ObjectNode json) {
    this.json = json;
    restoreRestVariables(json.withObjectProperty("paths"));
  }

  /** Reads a new copy, which the caller may modify. */
  static GeneratedDocument read() {
    try (InputStream in = GeneratedDocument.class.getResourceAsStream(RESOURCE)) {
      return new GeneratedDocument((ObjectNode) ApiJson.MAPPER.readTree(in));
    } catch (IOException e) {
      throw new UncheckedIOException("can't read " + RESOURCE, e);
    }
  }

  ObjectNode json() {
    return json;
  }

  List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : json.path("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        String route = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
        operations.add(new Operation(route, (ObjectNode) method.getValue()));
      }
    }
    return operations;
  }

  /** Returns the schema of an operation's request body; a missing node if it has none. */
  JsonNode bodySchema(Operation operation) {
    JsonNode reference = operation.json().path("requestBody").findPath("$ref");
    return reference.isMissingNode() ? reference : json.at(reference.asString().substring(1));
  }

  /**
   * The generator drops a {@code {+rest}} variable from a path. Such a route declares it with
   * {@code @Parameter}, and this puts it back.
   */
  private static void restoreRestVariables(ObjectNode paths) {
    ObjectNode generated = paths.deepCopy();
    paths.removeAll();
    generated.forEachEntry((path, item) ->
        item.forEachEntry((method, operation) ->
            paths.withObjectProperty(withRestVariable(path, operation)).set(method, operation)));
  }

  /** Returns the path with its missing segment, if any, and moves that parameter last. */
  private static String withRestVariable(String path, JsonNode operation) {
    if (operation.get("parameters") instanceof ArrayNode parameters) {
      for (int i = 0; i < parameters.size(); i++) {
        String variable = "{" + parameters.get(i).path("name").asString() + "}";
        if (parameters.get(i).path("in").asString().equals("path") && !path.contains(variable)) {
          parameters.add(parameters.remove(i)); // Generated clients take arguments in this order.
          return path.contains("//")
              ? path.replace("//", "/" + variable + "/")
              : path + "/" + variable;
        }
      }
    }
    return path;
  }
}
