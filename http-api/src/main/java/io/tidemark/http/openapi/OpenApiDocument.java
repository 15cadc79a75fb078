package io.tidemark.http.openapi;

import io.micronaut.core.annotation.NonBlocking;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.MayCreate;
import io.tidemark.http.annotation.MayReplay;
import io.tidemark.http.annotation.PerTenant;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.LeaderHeader;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.edge.WriteGuards;
import io.tidemark.http.openapi.GeneratedDocument.Operation;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.Problem;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Completes the generated OpenAPI document with what all routes share, and with their permissions
 * and errors.
 */
final class OpenApiDocument {

  private static final String DESCRIPTION = "description";
  private static final String RESPONSES = "responses";
  private static final String CONTENT = "content";
  private static final String SCHEMA = "schema";

  /** The security schemes, which are the two ways to present a credential. */
  private static final List<String> SCHEMES = List.of("bearer", "api_key");

  private final GeneratedDocument document = GeneratedDocument.read();
  private final Schemas schemas = new Schemas(document.json().at("/components/schemas"));
  private final ObjectNode problem =
      schemas.convert(
          JsonNodeFactory.instance.objectNode().put("$ref", Schemas.PREFIX + "Problem"), true);

  /** Their schemas are extended last, because every use of a schema converts it again. */
  private final List<ObjectNode> irreversible = new ArrayList<>();

  private OpenApiDocument() {}

  /**
   * Builds the document.
   *
   * @param methods the resource methods by name, which is the operation id
   */
  static ObjectNode of(Map<String, Method> methods) {
    OpenApiDocument builder = new OpenApiDocument();
    ObjectNode json = builder.document.json();
    json.put("openapi", "3.1.0");
    json.withObject("/info/license").put("identifier", "Apache-2.0");
    for (Operation operation : builder.document.operations()) {
      builder.complete(
          operation,
          Objects.requireNonNull(
              methods.get(operation.json().path("operationId").asString()), operation.route()));
    }
    builder.addComponents(json.withObjectProperty("components"));
    return json;
  }

  private void complete(Operation operation, Method method) {
    ObjectNode json = operation.json();
    // The generator takes the first sentence of the Javadoc as the summary, and repeats it.
    String summary = json.path("summary").asString();
    String details = json.remove(DESCRIPTION).asString().replace(summary, "").strip();
    json.put("summary", summary.replaceFirst("\\.$", ""));
    if (!details.isEmpty()) {
      json.put(DESCRIPTION, details);
    }
    for (JsonNode parameter : json.path("parameters")) {
      ObjectNode schema = ((ObjectNode) parameter.path(SCHEMA)).without("nullable");
      if (schema.path("type").asString().equals("object")) {
        schema.put("type", "string"); // The generator has no type for a method's @Parameter.
      }
      Schemas.capitalize(((ObjectNode) parameter).without("explode"));
      ((ObjectNode) parameter).set(SCHEMA, schemas.convert(schema, false));
    }
    boolean isRead = operation.route().startsWith("GET ");
    if (!isRead) {
      addGuards(json, WriteGuards.of(method));
    }
    if (json.get("requestBody") instanceof ObjectNode body) {
      body.put(
          "required",
          document.bodySchema(operation).has("required")
              || body.path(CONTENT).has(MediaType.APPLICATION_OCTET_STREAM));
      convertContent(body, false);
    }
    completeResponses(json.withObjectProperty(RESPONSES), method, isRead);
    addErrors(json, method);
  }

  private static void addGuards(ObjectNode operation, WriteGuards guards) {
    operation.put("x-idempotent", guards.idempotent());
    for (Guard guard : guards.honoured()) {
      String description =
          switch (guard) {
            case IF_MATCH -> "Apply the change only if the current `ETag` is one of these";
            case IF_NONE_MATCH -> "`*` to apply the change only if the object does not exist";
            case IDEMPOTENCY_KEY -> "A random key that makes the request idempotent";
          };
      operation
          .withArrayProperty("parameters")
          .addObject()
          .put("name", guard.header())
          .put("in", "header")
          .put(DESCRIPTION, description)
          .putObject(SCHEMA)
          .put("type", "string");
    }
  }

  private void completeResponses(ObjectNode responses, Method method, boolean isRead) {
    if (method.isAnnotationPresent(MayCreate.class)) {
      responses.set("201", responses.path("200").deepCopy());
    }
    for (Map.Entry<String, JsonNode> entry : responses.properties()) {
      ObjectNode response = (ObjectNode) entry.getValue();
      if (response.path(DESCRIPTION).asString().matches("|.* response")) {
        response.put(DESCRIPTION, HttpStatus.valueOf(Integer.parseInt(entry.getKey())).getReason());
      }
      convertContent(response, true);
      describeLines(response);
      if (method.isAnnotationPresent(Irreversible.class)) {
        irreversible.add(response);
      }
      if (!isRead && response.path(CONTENT).has(ResponseFactory.JSON)) {
        addHeader(
            response,
            LeaderHeader.NAME.toString(),
            "string",
            "`true` if the responding node is the leader, else `false`; may be absent");
      }
      if (method.isAnnotationPresent(MayReplay.class)) {
        addHeader(
            response,
            IdempotencyKey.REPLAYED.toString(),
            "string",
            "`true` if this is the replayed result of an earlier request");
      }
    }
  }

  private void addIrreversible(ObjectNode response) {
    String name = response.path(CONTENT).path(ResponseFactory.JSON).at("/schema/$ref").asString();
    ObjectNode fields =
        Objects.requireNonNull(schemas.used().get(name.replace(Schemas.PREFIX, "")), name)
            .withObjectProperty("properties");
    fields
        .putObject(Irreversible.FIELD)
        .put("type", "string")
        .put(DESCRIPTION, "What is final; only in the response to a change that can't be undone");
    if (!fields.has(Irreversible.WARNINGS)) {
      fields
          .putObject(Irreversible.WARNINGS)
          .put("type", "array")
          .put(DESCRIPTION, "Present if a change that can't be undone did not go as requested")
          .putObject("items")
          .put("type", "string");
    }
    if (!fields.has(Irreversible.DRY_RUN)) {
      fields
          .putObject(Irreversible.DRY_RUN)
          .put("type", "boolean")
          .put(DESCRIPTION, "Present if the change was only checked");
    }
  }

  /**
   * Declares newline-delimited JSON as text, so that generated clients don't parse it as one
   * object.
   */
  private static void describeLines(ObjectNode response) {
    if (response.path(CONTENT).path("application/x-ndjson").get(SCHEMA) instanceof ObjectNode schema
        && schema.has("$ref")) {
      String name = schema.remove("$ref").asString().replace(Schemas.PREFIX, "");
      schema.put("type", "string");
      response.put(DESCRIPTION, "One `%s` per line".formatted(name));
    }
  }

  private void convertContent(ObjectNode message, boolean isResponse) {
    if (message.get(CONTENT) instanceof ObjectNode content) {
      if (content.has(MediaType.ALL)) {
        content.set(ResponseFactory.JSON, content.remove(MediaType.ALL));
      }
      putJsonFirst(content);
      content.forEach(
          form -> ((ObjectNode) form).set(SCHEMA, schemas.convert(form.path(SCHEMA), isResponse)));
    }
  }

  /** Generated clients take their types from the first media type. */
  private static void putJsonFirst(ObjectNode content) {
    if (content.has(ResponseFactory.JSON)) {
      ObjectNode declared = content.deepCopy().asObject();
      content.removeAll().set(ResponseFactory.JSON, declared.get(ResponseFactory.JSON));
      content.setAll(declared);
    }
  }

  private void addErrors(ObjectNode operation, Method method) {
    ObjectNode responses = operation.withObjectProperty(RESPONSES);
    // If a route has no JSON response, its errors must not be declared as JSON either, because
    // generated Python clients would then accept only JSON.
    JsonNode forms = responses.at("/200/content");
    boolean json =
        forms.isEmpty()
            || forms.properties().stream().anyMatch(form -> form.getKey().endsWith("json"));
    boolean authenticated = addSecurity(operation, method);
    List<Problem.Code> types = declaredErrors(method);
    // Linters expect a 4xx response. All routes but the non-blocking probes negotiate.
    if (!authenticated
        && !method.isAnnotationPresent(NonBlocking.class)
        && types.stream().noneMatch(type -> type.status() < 500)) {
      types.add(Problem.Code.NOT_ACCEPTABLE);
    }
    codesByStatus(types.stream())
        .forEach((status, codes) -> {
          ObjectNode response = responses.putObject(status.toString()).put(DESCRIPTION, codes);
          if (json) {
            addProblem(response);
          }
        });
    ObjectNode other = responses.putObject("default");
    if (json) {
      other.put("$ref", "#/components/responses/Refusal");
    } else {
      other.put(DESCRIPTION, "An error; the body is a `Problem`");
    }
    if (authenticated) {
      responses.putIfAbsent("401", other.deepCopy());
    }
  }

  private static List<Problem.Code> declaredErrors(Method method) {
    return Stream.of(method.getDeclaringClass(), method)
        .flatMap(element -> Stream.of(element.getAnnotationsByType(Errors.class)))
        .flatMap(errors -> Stream.of(errors.value()))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** Returns whether the route requires a credential. */
  private static boolean addSecurity(ObjectNode operation, Method method) {
    Optional<Permission> required =
        Optional.ofNullable(method.getAnnotation(RequiresPermission.class))
            .map(RequiresPermission::value);
    boolean authenticated = required.isPresent() || operation.has("security");
    ArrayNode security = operation.putArray("security");
    for (String scheme : authenticated ? SCHEMES : List.<String>of()) {
      // OpenAPI 3.1 calls the permissions in this list roles.
      ArrayNode roles = security.addObject().putArray(scheme);
      required.ifPresent(permission -> roles.add(permission.word()));
    }
    if (method.isAnnotationPresent(PerTenant.class)
        || required
            .filter(permission -> permission.scope() != Permission.PermissionScope.CLUSTER)
            .isPresent()) {
      operation
          .withArrayProperty("parameters")
          .addObject()
          .put("$ref", "#/components/parameters/tenant");
    }
    return authenticated;
  }

  private void addComponents(ObjectNode components) {
    irreversible.forEach(this::addIrreversible);
    schemas.addEnum("ProblemCode", "Problem", "code");
    for (String owner : List.of("Transaction", "Document", "Compensation", "Member")) {
      schemas.addEnum(owner + "State", owner, "state");
    }
    RuleSchemas.adjust(schemas.used());
    components.putObject("schemas").setAll(schemas.used());
    ObjectNode code = components.withObject("/schemas/Problem/properties/code");
    StringBuilder text = new StringBuilder("The stable code that clients should match on");
    codesByStatus(Stream.of(Problem.Code.values()))
        .forEach((status, codes) -> text.append(". %d: %s".formatted(status, codes)));
    code.put(DESCRIPTION, text + ". Later releases may add codes.");

    components
        .withObject("/parameters/tenant")
        .put("name", "tenant")
        .put("in", "query")
        .put(DESCRIPTION, "The tenant to act on; only a root key may name another tenant")
        .putObject(SCHEMA)
        .put("type", "string");
    ObjectNode error = components.withObject("/responses/Refusal");
    error.put(DESCRIPTION, "An error; `code` identifies the cause");
    addHeader(
        error,
        "Retry-After",
        "integer",
        "Seconds to wait before a retry; sent with status 429 and 503");
    addProblem(error);
  }

  private void addProblem(ObjectNode response) {
    response.putObject(CONTENT).putObject(HttpProblems.MEDIA_TYPE).set(SCHEMA, problem);
  }

  private static void addHeader(ObjectNode response, String name, String type, String description) {
    response
        .withObjectProperty("headers")
        .putObject(name)
        .put(DESCRIPTION, description)
        .putObject(SCHEMA)
        .put("type", type);
  }

  private static SortedMap<Integer, String> codesByStatus(Stream<Problem.Code> types) {
    return types.collect(
        Collectors.groupingBy(
            Problem.Code::status,
            TreeMap::new,
            Collectors.mapping(type -> "`" + type.word() + "`", Collectors.joining(", "))));
  }
}
