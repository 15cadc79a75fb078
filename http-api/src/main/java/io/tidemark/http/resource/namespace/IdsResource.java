package io.tidemark.http.resource.namespace;

import com.fasterxml.jackson.core.JsonGenerator;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.tidemark.access.Permission;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Decoding.Origin;
import io.tidemark.node.service.Decoding.Printed;
import io.tidemark.node.service.Decoding.Reading;
import io.tidemark.node.service.request.Problem;
import io.tidemark.template.PrintedId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/ids}: decodes IDs. */
@Controller(value = IdsResource.PATH, consumes = MediaType.ALL, produces = MediaType.ALL)
final class IdsResource {

  static final String PATH = "/v1/ids";

  /** An upper bound on the length of IDs of every kind. */
  private static final int ID_LENGTH_MAX = 256;

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  IdsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  /** Takes the rest of the path, because an ID may have slashes. */
  @Get("/{+id}")
  @RequiresPermission(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request) {
    // Read the raw path, because Micronaut decodes a plus as a space, as in form data.
    String id = request.getUri().getPath().substring(PATH.length() + 1);
    return exchanges.blocking(
        request, exchange -> decoded(exchange, id, Requests.namespaceParameter(exchange)));
  }

  @Post("/decode")
  @RequiresPermission(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> decode(HttpRequest<?> request) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          JsonFields fields = Requests.fields(body);
          String id = fields.text("id").orElse("");
          if (id.isEmpty()) {
            fields.addError("id", "is required: the ID to decode");
          }
          Optional<NamespaceName> namespace = Requests.namespaceField(fields);
          Requests.check(fields);
          return decoded(exchange, id, namespace);
        });
  }

  private HttpResponse<byte[]> decoded(
      Exchange exchange, String id, Optional<NamespaceName> namespace) throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    if (id.length() > ID_LENGTH_MAX) {
      String detail =
          "the ID has more than %d characters, so it is not valid".formatted(ID_LENGTH_MAX);
      throw ApiError.of(Problem.refused(Problem.Code.ID_INVALID, detail)).asException();
    }
    if (namespace.isPresent()) {
      services.require(exchange, Permission.READ, namespace.get());
    }
    List<Reading> readings =
        responses.valueOrThrow(
            services.open().decoding().decode(exchange.context(), id, namespace));
    return responses.json(
        exchange,
        json -> {
          json.writeStringField("id", id);
          json.writeBooleanField("ambiguous", readings.size() > 1);
          if (readings.size() == 1) {
            write(json, readings.getFirst());
          } else {
            json.writeArrayFieldStart("candidates");
            for (Reading reading : readings) {
              json.writeStartObject();
              write(json, reading);
              json.writeEndObject();
            }
            json.writeEndArray();
          }
        });
  }

  /** Writes one interpretation, omitting fields that neither the ID nor the registry provides. */
  private static void write(JsonGenerator json, Reading reading) throws IOException {
    json.writeStringField("kind", Requests.apiName(reading.kind()));
    writeFindings(json, reading);
  }

  private static void writeFindings(JsonGenerator json, Reading reading) throws IOException {
    switch (reading) {
      case Reading.Respelled(String id, Reading meant) -> {
        json.writeStringField("read_as", id);
        writeFindings(json, meant);
      }
      case Reading.Stamped stamped -> write(json, stamped);
      case Reading.Snowflake snowflake -> {
        json.writeStringField("time", snowflake.time().toString());
        json.writeNumberField("worker", snowflake.worker());
        json.writeNumberField("counter", snowflake.counter());
      }
      case Reading.Random _ -> {}
      case Reading.Value value -> write(json, value);
    }
  }

  private static void write(JsonGenerator json, Reading.Stamped stamped) throws IOException {
    if (stamped.prefix().isPresent()) {
      json.writeStringField("prefix", stamped.prefix().get());
    }
    json.writeStringField("time", stamped.time().toString());
    json.writeNumberField("incarnation", stamped.incarnation().value());
    json.writeNumberField("counter", stamped.counter());
    if (stamped.node().isPresent()) {
      json.writeStringField("node", stamped.node().get().value());
    }
  }

  private static void write(JsonGenerator json, Reading.Value value) throws IOException {
    NamespaceJson.writeValue(json, "value", value.value());
    if (value.origin().isPresent()) {
      write(json, value.origin().get());
    }
    if (value.printed().isPresent()) {
      write(json, value.printed().get());
    }
    if (value.ref().isPresent()) {
      json.writeStringField("ref", value.ref().get());
    }
    if (value.transaction().isPresent()) {
      json.writeObjectFieldStart("transaction");
      json.writeStringField("id", value.transaction().get().id());
      json.writeStringField("state", Requests.apiName(value.transaction().get().state()));
      json.writeEndObject();
    }
  }

  private static void write(JsonGenerator json, Origin origin) throws IOException {
    IdRange range = origin.range();
    json.writeObjectFieldStart("range");
    NamespaceJson.writeValue(json, "first", range.first());
    NamespaceJson.writeValue(json, "end", range.end());
    NamespaceJson.writeValue(json, "step", range.step());
    json.writeEndObject();
    json.writeStringField("reserved_at", origin.reserved().toString());
    json.writeNumberField("incarnation", origin.incarnation().value());
    if (origin.node().isPresent()) {
      json.writeStringField("node", origin.node().get().value());
    }
  }

  private static void write(JsonGenerator json, Printed printed) throws IOException {
    json.writeStringField("namespace", printed.namespace().value());
    PrintedId id = printed.id();
    if (id.period().isPresent()) {
      json.writeStringField("period", id.period().get().label());
    }
    if (id.check() != PrintedId.Check.ABSENT) {
      json.writeStringField("check", Requests.apiName(id.check()));
    }
    if (id.node().isPresent()) {
      json.writeStringField("printed_node", id.node().get());
    }
    if (id.epoch().isPresent()) {
      json.writeNumberField("epoch", id.epoch().getAsLong());
    }
  }
}
