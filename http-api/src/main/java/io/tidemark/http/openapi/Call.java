package io.tidemark.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micronaut.http.HttpStatus;
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.ProblemType;
import io.tidemark.http.edge.Refusal;
import io.tidemark.node.service.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a route does, and what goes in and out: an operation of the document, while it is made. */
final class Call {

  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
  private static final String DESCRIPTION = "description";

  private final String route;
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final List<Model> models = new ArrayList<>();
  private final List<String> queryParameters = new ArrayList<>();
  private final List<String> bodyFields = new ArrayList<>();
  private boolean forAnyKey;

  private Call(String route) {
    this.route = route;
  }

  /**
   * A call.
   *
   * @param route method and path, such as {@code GET /v1/leases/{name}}
   * @param id how generated clients name their method
   * @param summary what it does
   */
  static Call of(String route, String id, String summary) {
    Call call = new Call(route);
    call.json.put("operationId", id).put("summary", summary);
    VARIABLE
        .matcher(route)
        .results()
        .map(found -> Field.text(found.group(1), "").needed().parameter("path"))
        .forEach(parameter -> call.parameters().add(parameter.without(DESCRIPTION)));
    return call;
  }

  /** What else there is to know. */
  Call note(String text) {
    json.put(DESCRIPTION, text);
    return this;
  }

  /** Whoever shows a key may make it, whatever the key allows. */
  Call forAnyKey() {
    forAnyKey = true;
    return this;
  }

  /** The parameters that the route honours; {@link QueryParameters} refuses related ones. */
  Call query(Field... parameters) {
    Stream.of(parameters).map(Field::name).forEach(queryParameters::add);
    Stream.of(parameters).map(field -> field.parameter("query")).forEach(parameters()::add);
    return this;
  }

  Call header(Field... parameters) {
    Stream.of(parameters).map(field -> field.parameter("header")).forEach(parameters()::add);
    return this;
  }

  Call takes(Model body) {
    models.add(body);
    body.schema().path("properties").fieldNames().forEachRemaining(bodyFields::add);
    ObjectNode request = json.putObject("requestBody");
    request.put("required", body.schema().has("required"));
    request.putObject("content").putObject(Answers.JSON).set("schema", body.reference());
    return this;
  }

  /** Answers with status 200. */
  Call gives(Model answer) {
    return gives(HttpStatus.OK, answer);
  }

  Call gives(HttpStatus status, Model answer) {
    models.add(answer);
    content(status, Answers.JSON).set("schema", answer.reference());
    return this;
  }

  /** Answers with text, if there are several forms to whoever accepts no other. */
  Call givesText(String mediaType) {
    content(HttpStatus.OK, mediaType).putObject("schema").put("type", "string");
    return this;
  }

  /** Answers with a file. */
  Call givesFile(String mediaType) {
    givesText(mediaType);
    content(HttpStatus.OK, mediaType).withObjectProperty("schema").put("format", "binary");
    return this;
  }

  /** Answers with objects, one a line. */
  Call givesLines(Model line) {
    models.add(line);
    givesText("application/x-ndjson");
    response(HttpStatus.OK).put(DESCRIPTION, "Lines, each of them a `%s`".formatted(line.name()));
    return this;
  }

  /** A header of the answers that are described above. */
  Call tells(Field header) {
    for (JsonNode response : json.path("responses")) {
      ObjectNode told = header.parameter("header").without(List.of("name", "in", "required"));
      ((ObjectNode) response).withObjectProperty("headers").set(header.name(), told);
    }
    return this;
  }

  /** The refusals that are this call's own. Every call may meet others. */
  Call refuses(Problem.Code... codes) {
    for (Problem.Code code : codes) {
      ProblemType type = Refusal.of(Problem.refused(code, "")).type();
      HttpStatus status = HttpStatus.valueOf(type.status());
      String before = json.at("/responses/%d/description".formatted(type.status())).asText();
      String told = before.isEmpty() ? "`%s`" : before + ", `%s`";
      response(status).put(DESCRIPTION, told.formatted(type.code()));
      if (givesJson()) {
        content(status, Refusal.MEDIA_TYPE).set("schema", Usual.PROBLEM.reference());
      }
    }
    return this;
  }

  /**
   * Whether the answer may be JSON. If not, the refusals must not be described as JSON either:
   * generated clients for Python would accept nothing else.
   */
  boolean givesJson() {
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
