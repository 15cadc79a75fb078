package io.tidemark.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micronaut.http.HttpStatus;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.HttpProblem;
import io.tidemark.http.problem.ProblemType;
import io.tidemark.node.service.request.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds one OpenAPI operation: a route with its parameters, request body and responses. */
final class ApiOperation {

  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
  private static final String DESCRIPTION = "description";

  private final String route;
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final List<Model> models = new ArrayList<>();
  private final List<String> queryParameters = new ArrayList<>();
  private final List<String> bodyFields = new ArrayList<>();
  private boolean forAnyKey;

  private ApiOperation(String route) {
    this.route = route;
  }

  /**
   * Starts the description of an operation.
   *
   * @param route method and path, such as {@code GET /v1/leases/{name}}
   * @param id the operation id, which generated clients use as the method name
   */
  static ApiOperation of(String route, String id, String summary) {
    ApiOperation call = new ApiOperation(route);
    call.json.put("operationId", id).put("summary", summary);
    VARIABLE
        .matcher(route)
        .results()
        .map(found -> Field.text(found.group(1), "").required().parameter("path"))
        .forEach(parameter -> call.parameters().add(parameter.without(DESCRIPTION)));
    return call;
  }

  /** Sets the longer description. */
  ApiOperation description(String text) {
    json.put(DESCRIPTION, text);
    return this;
  }

  /** Marks the operation as open to any valid API key, regardless of its grants. */
  ApiOperation forAnyKey() {
    forAnyKey = true;
    return this;
  }

  /** The parameters that the route honours; {@link QueryParameters} refuses related ones. */
  ApiOperation query(Field... parameters) {
    Stream.of(parameters).map(Field::name).forEach(queryParameters::add);
    Stream.of(parameters).map(field -> field.parameter("query")).forEach(parameters()::add);
    return this;
  }

  ApiOperation header(Field... parameters) {
    Stream.of(parameters).map(field -> field.parameter("header")).forEach(parameters()::add);
    return this;
  }

  ApiOperation requestBody(Model body) {
    models.add(body);
    body.schema().path("properties").fieldNames().forEachRemaining(bodyFields::add);
    ObjectNode request = json.putObject("requestBody");
    request.put("required", body.schema().has("required"));
    request.putObject("content").putObject(ResponseFactory.JSON).set("schema", body.reference());
    return this;
  }

  /** Adds a JSON response with status 200. */
  ApiOperation returns(Model body) {
    return returns(HttpStatus.OK, body);
  }

  ApiOperation returns(HttpStatus status, Model body) {
    models.add(body);
    content(status, ResponseFactory.JSON).set("schema", body.reference());
    return this;
  }

  /** Adds a text response. If there are several media types, {@code Accept} selects one. */
  ApiOperation returnsText(String mediaType) {
    content(HttpStatus.OK, mediaType).putObject("schema").put("type", "string");
    return this;
  }

  /** Adds a binary response. */
  ApiOperation returnsFile(String mediaType) {
    returnsText(mediaType);
    content(HttpStatus.OK, mediaType).withObjectProperty("schema").put("format", "binary");
    return this;
  }

  /** Adds a newline-delimited JSON response. */
  ApiOperation returnsLines(Model line) {
    models.add(line);
    returnsText("application/x-ndjson");
    response(HttpStatus.OK).put(DESCRIPTION, "One `%s` per line".formatted(line.name()));
    return this;
  }

  /** Adds a header to the responses declared so far. */
  ApiOperation responseHeader(Field header) {
    for (JsonNode response : json.path("responses")) {
      ObjectNode entry = header.parameter("header").without(List.of("name", "in", "required"));
      ((ObjectNode) response).withObjectProperty("headers").set(header.name(), entry);
    }
    return this;
  }

  /** Declares the errors specific to this operation. The default response covers all others. */
  ApiOperation errors(Problem.Code... codes) {
    for (Problem.Code code : codes) {
      addError(ApiError.of(Problem.refused(code, "")).type());
    }
    return this;
  }

  /** Declares the 406 response, for public routes that have no other likely error. */
  ApiOperation requiresAcceptableType() {
    addError(HttpProblem.NOT_ACCEPTABLE.type());
    return this;
  }

  private void addError(ProblemType type) {
    HttpStatus status = HttpStatus.valueOf(type.status());
    String before = json.at("/responses/%d/description".formatted(type.status())).asText();
    String entry = before.isEmpty() ? "`%s`" : before + ", `%s`";
    response(status).put(DESCRIPTION, entry.formatted(type.code()));
    if (returnsJson()) {
      content(status, ApiError.MEDIA_TYPE).set("schema", CommonSchemas.PROBLEM.reference());
    }
  }

  /**
   * Returns whether a successful response can be JSON. If not, errors must not be declared as JSON
   * either, because generated Python clients would then accept only JSON.
   */
  boolean returnsJson() {
    JsonNode forms = json.at("/responses/200/content");
    return forms.isEmpty()
        || forms.properties().stream().anyMatch(form -> form.getKey().endsWith("json"));
  }

  String route() {
    return route;
  }

  ObjectNode json() {
    return json;
  }

  List<Model> models() {
    return List.copyOf(models);
  }

  List<String> queryParameters() {
    return List.copyOf(queryParameters);
  }

  List<String> bodyFields() {
    return List.copyOf(bodyFields);
  }

  boolean isForAnyKey() {
    return forAnyKey;
  }

  private ArrayNode parameters() {
    return json.withArrayProperty("parameters");
  }

  private ObjectNode content(HttpStatus status, String mediaType) {
    return response(status).withObjectProperty("content").withObjectProperty(mediaType);
  }

  private ObjectNode response(HttpStatus status) {
    ObjectNode response =
        json.withObjectProperty("responses").withObjectProperty(String.valueOf(status.getCode()));
    if (!response.has(DESCRIPTION)) {
      response.put(DESCRIPTION, status.getReason());
    }
    return response;
  }
}
