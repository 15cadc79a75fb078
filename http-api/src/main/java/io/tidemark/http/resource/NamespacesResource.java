package io.tidemark.http.resource;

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
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Exchanges;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Needs;
import io.tidemark.http.edge.Refusal;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.Namespaces.Page;
import io.tidemark.node.service.Namespaces.Preview;
import io.tidemark.node.service.Namespaces.Raised;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.Repetition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/namespaces}: reads and changes ID rules. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
final class NamespacesResource {

  private static final int LIMIT_DEFAULT = 100;
  private static final List<String> OFFERS = List.of(Answers.JSON);

  private final Services services;
  private final Exchanges exchanges;
  private final Answers responses;

  NamespacesResource(Services services, Exchanges exchanges, Answers responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @Needs(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> list(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          Consistency consistency = Requests.consistency(exchange);
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, Namespaces.PAGE_MAX);
          Page page =
              responses.granted(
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
                  NamespaceWriting.write(json, listed);
                  json.writeEndObject();
                }
                json.writeEndArray();
                json.writeStringField("next_page_token", page.nextPageToken().orElse(null));
              });
        });
  }

  @Get("/{name}")
  @Needs(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, String name) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          Consistency consistency = Requests.consistency(exchange);
          Listed listed =
              responses.granted(
                  namespaces().get(exchange.context(), Requests.namespace(name), consistency));
          return tagged(
              listed.namespace(),
              responses.json(exchange, json -> NamespaceWriting.write(json, listed)));
        });
  }

  @Put("/{name}")
  @Needs(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> put(HttpRequest<?> request, String name) {
    return exchanges.withBody(request, (exchange, body) -> put(exchange, name, body));
  }

  private HttpResponse<byte[]> put(Exchange exchange, String path, byte[] body)
      throws RefusedException {
    responses.negotiated(exchange, OFFERS);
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
  @Needs(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> patch(HttpRequest<?> request, String name) {
    return exchanges.withBody(request, (exchange, body) -> patch(exchange, name, body));
  }

  private HttpResponse<byte[]> patch(Exchange exchange, String path, byte[] body)
      throws RefusedException {
    responses.negotiated(exchange, OFFERS);
    NamespaceName name = Requests.namespace(path);
    return changed(
        exchange,
        changes()
            .revise(
                exchange,
                name,
                stored -> {
                  if (stored.isEmpty()) {
                    throw Refusal.of(
                            Problem.refused(
                                Problem.Code.NAMESPACE_NOT_FOUND,
                                "namespace %s does not exist; PUT creates it".formatted(name)))
                        .asException();
                  }
                  return NamespaceBody.patched(stored.get(), body);
                }));
  }

  private HttpResponse<byte[]> changed(Exchange exchange, Answer<Change> result)
      throws RefusedException {
    Change change = responses.granted(result);
    return tagged(
        change.namespace(),
        responses.json(
            exchange,
            change.created() ? HttpStatus.CREATED : HttpStatus.OK,
            json -> {
              NamespaceWriting.write(json, change.namespace());
              NamespaceWriting.writeForce(json, change);
            }));
  }

  @Delete("/{name}")
  @Needs(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> delete(HttpRequest<?> request, String name) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiated(exchange, OFFERS);
          NamespaceName namespace = Requests.namespace(name);
          Precondition precondition = changes().precondition(exchange, namespace);
          Change change =
              responses.granted(namespaces().delete(exchange.context(), namespace, precondition));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("name", namespace.value());
                json.writeBooleanField("deleted", true);
                NamespaceWriting.writeForce(json, change);
              });
        });
  }

  @Post("/{name}/raise")
  @Needs(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> raise(HttpRequest<?> request, String name) {
    return exchanges.withBody(request, (exchange, body) -> raise(exchange, name, body));
  }

  private HttpResponse<byte[]> raise(Exchange exchange, String path, byte[] body)
      throws RefusedException {
    responses.negotiated(exchange, OFFERS);
    NamespaceName name = Requests.namespace(path);
    JsonFields fields = Requests.fields(body);
    if (!fields.has("to")) {
      fields.fault("to", "is required: the new high-water mark");
    }
    long to = fields.wideInteger("to", 0);
    if (to < 0) {
      fields.fault("to", "must not be negative");
    }
    Optional<String> period = fields.text("period");
    Requests.check(fields);
    Repetition.ByKey key =
        IdempotencyKey.of(exchange.request().getHeaders().getAll(IdempotencyKey.NAME));
    Raised raised =
        responses.granted(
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
              NamespaceWriting.writeValue(json, "from", raised.from());
              NamespaceWriting.writeValue(json, "to", raised.to());
            });
    return raised.again() ? response.header(IdempotencyKey.REPLAYED.toString(), "true") : response;
  }

  /** Previews the rule in the body, or the namespace's own rule if the body has no fields. */
  @Post("/{name}/preview")
  @Needs(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> preview(HttpRequest<?> request, String name) {
    return exchanges.withBody(request, (exchange, body) -> preview(exchange, name, body));
  }

  private HttpResponse<byte[]> preview(Exchange exchange, String path, byte[] body)
      throws RefusedException {
    responses.negotiated(exchange, OFFERS);
    NamespaceName name = Requests.namespace(path);
    JsonFields fields = Requests.fields(body);
    Optional<NamespaceBody> parsed =
        fields.isEmpty() ? Optional.empty() : Optional.of(NamespaceBody.whole(name, fields));
    Requests.check(fields);
    Preview preview =
        responses.granted(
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

  private Namespaces namespaces() throws RefusedException {
    return services.open().namespaces();
  }

  private NamespaceChanges changes() throws RefusedException {
    return new NamespaceChanges(namespaces());
  }

  private static HttpResponse<byte[]> tagged(
      NamespaceRecord namespace, MutableHttpResponse<byte[]> response) {
    return response.header(HttpHeaders.ETAG, "\"" + namespace.generation() + "\"");
  }
}
