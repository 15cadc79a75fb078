package io.tidemark.http.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.access.Permission;
import io.tidemark.http.problem.ApiError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the OpenAPI document from the operations and the permissions that their routes require.
 */
final class LegacyDocument {

  private static final String ABOUT =
      """
      Any node can serve any request. Bodies are JSON, and unknown request fields are rejected. \
      IDs and sequence values are strings, because many clients store numbers as doubles. Later \
      releases may add response fields and enumerated values, and clients must tolerate both. \
      Every response has an `X-Request-Id` header, which echoes the request's if it had one.\
      """;

  /** The security schemes, which are the two ways to present a credential. */
  private static final List<String> SCHEMES = List.of("bearer", "api_key");

  record Subject(String name, String description, List<ApiOperation> calls) {}

  static final List<Subject> SUBJECTS = List.of();

  private final ObjectNode json = JsonNodeFactory.instance.objectNode();

  private LegacyDocument() {}

  /**
   * Builds the document.
   *
   * @param routes the required permission by method and path; empty for a public route
   */
  static ObjectNode of(Map<String, Optional<Permission>> routes) {
    LegacyDocument document = new LegacyDocument();
    document.begin();
    for (Subject subject : SUBJECTS) {
      document
          .json
          .withArrayProperty("tags")
          .addObject()
          .put("name", subject.name())
          .put("description", subject.description());
      for (ApiOperation call : subject.calls()) {
        Optional<Permission> required = routes.get(call.route());
        if (required != null) {
          document.add(call, subject, required);
        }
      }
    }
    return document.json;
  }

  private void begin() {
    json.put("openapi", "3.1.0");
    // The API version. The release is only disclosed by GET /version, to authorized callers.
    json.putObject("info").put("title", "Tidemark").put("version", "1").put("description", ABOUT);
    json.withObjectProperty("info")
        .putObject("license")
        .put("name", "Apache-2.0")
        .put("identifier", "Apache-2.0");
    json.putArray("servers").addObject().put("url", "/"); // The node that serves the document.
    ObjectNode components = json.putObject("components");
    ObjectNode schemes = components.putObject("securitySchemes");
    schemes
        .putObject("bearer")
        .put("type", "http")
        .put("scheme", "bearer")
        .put("description", "An API key or a token. Required once access control is enforced.");
    schemes
        .putObject("api_key")
        .put("type", "apiKey")
        .put("in", "header")
        .put("name", "X-API-Key")
        .put("description", "The same credential, for clients that can't set `Authorization`.");
    components.putObject("parameters").set("tenant", CommonSchemas.TENANT.parameter("query"));
    ObjectNode error = components.putObject("responses").putObject("Refusal");
    error.put("description", "An error; `code` identifies the cause");
    error
        .putObject("headers")
        .putObject("Retry-After")
        .put("description", "Seconds to wait before a retry; sent with status 429 and 503")
        .putObject("schema")
        .put("type", "integer");
    error
        .putObject("content")
        .putObject(ApiError.MEDIA_TYPE)
        .set("schema", CommonSchemas.PROBLEM.reference());
    addModel(CommonSchemas.PROBLEM);
  }

  private void add(ApiOperation call, Subject subject, Optional<Permission> required) {
    ObjectNode operation = call.json().deepCopy();
    operation.putArray("tags").add(subject.name());
    ObjectNode error = operation.withObjectProperty("responses").putObject("default");
    if (call.returnsJson()) {
      error.put("$ref", "#/components/responses/Refusal");
    } else {
      error.put("description", "An error; the body is a `Problem`");
    }
    ArrayNode security = operation.putArray("security");
    if (required.isPresent() || call.isForAnyKey()) {
      operation.withObjectProperty("responses").putIfAbsent("401", error.deepCopy());
      for (String scheme : SCHEMES) {
        // OpenAPI 3.1 calls the permissions in this list roles.
        ArrayNode roles = security.addObject().putArray(scheme);
        required.ifPresent(permission -> roles.add(permission.word()));
      }
    }
    if (required
        .filter(permission -> permission.scope() != Permission.PermissionScope.CLUSTER)
        .isPresent()) {
      operation
          .withArrayProperty("parameters")
          .addObject()
          .put("$ref", "#/components/parameters/tenant");
    }
    int space = call.route().indexOf(' ');
    json.withObjectProperty("paths")
        .withObjectProperty(call.route().substring(space + 1))
        .set(call.route().substring(0, space).toLowerCase(Locale.ROOT), operation);
    call.models().forEach(this::addModel);
  }

  private void addModel(Model model) {
    ObjectNode schemas = json.withObjectProperty("components").withObjectProperty("schemas");
    model.all().forEach(part -> schemas.set(part.name(), part.schema()));
  }
}
