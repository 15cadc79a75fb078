package io.tidemark.http.resource.namespace;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Patch;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.tidemark.access.Permission;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.Namespaces.Page;
import io.tidemark.node.service.Namespaces.Preview;
import io.tidemark.node.service.Namespaces.Raised;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/namespaces}: reads and changes ID rules. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
final class NamespacesResource {

  private static final int LIMIT_DEFAULT = 100;
  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  NamespacesResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @RequiresPermission(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          Consistency consistency = Requests.consistency(exchange);
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Namespaces.PAGE_MAX);
          Page page =
              responses.valueOrThrow(
                  namespaces()
                      .list(
                          exchange.context(),
                          limit,
                          exchange.parameter("page_token"),
                          consistency));
          return responses.json(
              exchange,
              json -> {
                json.writeArrayFieldStart("namespaces");
                for (Listed listed : page.namespaces()) {
                  json.writeStartObject();
                  NamespaceJson.write(json, listed);
                  json.writeEndObject();
                }
                json.writeEndArray();
                json.writeStringField("next_page_token", page.nextPageToken().orElse(null));
              });
        });
  }

  @Get("/{name}")
  @RequiresPermission(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, String name) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          Consistency consistency = Requests.consistency(exchange);
          Listed listed =
              responses.valueOrThrow(
                  namespaces().get(exchange.context(), Requests.namespace(name), consistency));
          return tagged(
              listed.namespace(),
              responses.json(exchange, json -> NamespaceJson.write(json, listed)));
        });
  }

  @Put("/{name}")
  @RequiresPermission(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> put(HttpRequest<?> request, String name) {
    return exchanges.withBody(request, (exchange, body) -> put(exchange, name, body));
  }

  private HttpResponse<byte[]> put(Exchange exchange, String path, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    NamespaceName name = Requests.namespace(path);
    JsonFields fields = Requests.fields(body);
    if (!fields.has("kind")) {
      return changed(
          exchange,
          changes()
              .revise(
                  exchange,
                  name,
                  stored -> NamespaceBody.withoutKind(name, stored, Requests.fields(body))));
    }
    NamespaceBody parsed = NamespaceBody.whole(name, fields);
    Precondition precondition = changes().precondition(exchange, name);
    return changed(
        exchange,
        namespaces()
            .put(exchange.context(), name, parsed.rule(), precondition, parsed.neverIssued()));
  }

  /** Applies a JSON merge patch (RFC 7396) to the rule. */
  @Patch("/{name}")
  @RequiresPermission(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> patch(HttpRequest<?> request, String name) {
    return exchanges.withBody(request, (exchange, body) -> patch(exchange, name, body));
  }

  private HttpResponse<byte[]> patch(Exchange exchange, String path, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    NamespaceName name = Requests.namespace(path);
    return changed(
        exchange,
        changes()
            .revise(
                exchange,
                name,
                stored -> {
                  if (stored.isEmpty()) {
                    throw ApiError.of(
                            Problem.refused(
                                Problem.Code.NAMESPACE_NOT_FOUND,
                                "namespace %s does not exist; PUT creates it".formatted(name)))
                        .asException();
                  }
                  return NamespaceBody.patched(stored.get(), body);
                }));
  }

  private HttpResponse<byte[]> changed(Exchange exchange, Result<Change> result)
      throws ApiErrorException {
    Change change = responses.valueOrThrow(result);
    return tagged(
        change.namespace(),
        responses.json(
            exchange,
            change.created() ? HttpStatus.CREATED : HttpStatus.OK,
            json -> {
              NamespaceJson.write(json, change.namespace());
              NamespaceJson.writePropagation(json, change);
            }));
  }

  @Delete("/{name}")
  @RequiresPermission(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> delete(HttpRequest<?> request, String name) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          NamespaceName namespace = Requests.namespace(name);
          Precondition precondition = changes().precondition(exchange, namespace);
          Change change =
              responses.valueOrThrow(
                  namespaces().delete(exchange.context(), namespace, precondition));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("name", namespace.value());
                json.writeBooleanField("deleted", true);
                NamespaceJson.writePropagation(json, change);
              });
        });
  }

  @Post("/{name}/raise")
  @RequiresPermission(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> raise(HttpRequest<?> request, String name) {
    return exchanges.withBody(request, (exchange, body) -> raise(exchange, name, body));
  }

  private HttpResponse<byte[]> raise(Exchange exchange, String path, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    NamespaceName name = Requests.namespace(path);
    JsonFields fields = Requests.fields(body);
    if (!fields.has("to")) {
      fields.addError("to", "is required: the new high-water mark");
    }
    long to = fields.wideInteger("to", 0);
    if (to < 0) {
      fields.addError("to", "must not be negative");
    }
    Optional<String> period = fields.text("period");
    Requests.check(fields);
    Idempotency.ByKey key =
        IdempotencyKey.of(exchange.request().getHeaders().getAll(IdempotencyKey.NAME));
    Raised raised =
        responses.valueOrThrow(
            namespaces()
                .raise(exchange.context(), name, period, to, key == null ? null : key.key()));
    MutableHttpResponse<byte[]> response =
        responses.json(
            exchange,
            json -> {
              json.writeStringField("name", name.value());
              if (period.isPresent()) {
                json.writeStringField("period", period.get());
              }
              NamespaceJson.writeValue(json, "from", raised.from());
              NamespaceJson.writeValue(json, "to", raised.to());
            });
    return raised.replayed()
        ? response.header(IdempotencyKey.REPLAYED.toString(), "true")
        : response;
  }

  /** Previews the rule in the body, or the namespace's own rule if the body has no fields. */
  @Post("/{name}/preview")
  @RequiresPermission(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> preview(HttpRequest<?> request, String name) {
    return exchanges.withBody(request, (exchange, body) -> preview(exchange, name, body));
  }

  private HttpResponse<byte[]> preview(Exchange exchange, String path, byte[] body)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    NamespaceName name = Requests.namespace(path);
    JsonFields fields = Requests.fields(body);
    Optional<NamespaceBody> parsed =
        fields.isEmpty() ? Optional.empty() : Optional.of(NamespaceBody.whole(name, fields));
    Requests.check(fields);
    Preview preview =
        responses.valueOrThrow(
            namespaces()
                .preview(
                    exchange.context(),
                    name,
                    parsed.map(NamespaceBody::rule),
                    parsed.map(NamespaceBody::neverIssued).orElse(false)));
    return responses.json(
        exchange,
        json -> {
          json.writeStringField("name", name.value());
          json.writeStringField("period", preview.period().orElse(null));
          json.writeArrayFieldStart("examples");
          for (String example : preview.examples()) {
            json.writeString(example);
          }
          json.writeEndArray();
          json.writeArrayFieldStart("warnings");
          for (String warning : preview.warnings()) {
            json.writeString(warning);
          }
          json.writeEndArray();
        });
  }

  private Namespaces namespaces() throws ApiErrorException {
    return services.open().namespaces();
  }

  private NamespaceChanges changes() throws ApiErrorException {
    return new NamespaceChanges(namespaces());
  }

  private static HttpResponse<byte[]> tagged(
      NamespaceRecord namespace, MutableHttpResponse<byte[]> response) {
    return response.header(HttpHeaders.ETAG, "\"" + namespace.generation() + "\"");
  }
}
