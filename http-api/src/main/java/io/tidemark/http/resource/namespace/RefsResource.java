package io.tidemark.http.resource.namespace;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.tidemark.access.Permission;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Documents.Document;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code /v1/namespaces/{name}/refs}: the numbers of documents. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
final class RefsResource {

  private static final String REFS = "/refs/";

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  RefsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  /** A reference may have slashes. */
  @Get("/{name}/refs/{+ref}")
  @RequiresPermission(Permission.ISSUE)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String name) {
    String ref = refOf(request);
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, List.of(ResponseFactory.JSON));
          Document document =
              responses.valueOrThrow(
                  services
                      .open()
                      .documents()
                      .find(exchange.context(), Requests.namespace(name), ref));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("ref", document.ref());
                json.writeStringField("id", document.id());
                NamespaceJson.writeValue(json, "value", document.value());
                json.writeStringField("period", document.period().orElse(null));
                json.writeStringField("bound_at", document.bound().toString());
              });
        });
  }

  @Delete("/{name}/refs/{+ref}")
  @RequiresPermission(Permission.MANAGE)
  CompletionStage<HttpResponse<byte[]>> erase(HttpRequest<?> request, @PathVariable String name) {
    String ref = refOf(request);
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, List.of(ResponseFactory.JSON));
          Requests.check(Requests.fields(body));
          boolean erased =
              responses.valueOrThrow(
                  services
                      .open()
                      .documents()
                      .erase(exchange.context(), Requests.namespace(name), ref));
          return responses.json(exchange, json -> json.writeBooleanField("erased", erased));
        });
  }

  /** Reads the raw path, because Micronaut decodes a plus as a space, as in form data. */
  private static String refOf(HttpRequest<?> request) {
    String path = request.getUri().getPath();
    return path.substring(path.indexOf(REFS) + REFS.length());
  }
}
