package io.tidemark.http.resource.access;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.tidemark.access.AccessMode;
import io.tidemark.access.KeyId;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.PublicRoute;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.http.resource.namespace.RuleParser;
import io.tidemark.node.service.AccessControl.AccessStatus;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.AccessControl.Denial;
import io.tidemark.node.service.AccessControl.Issued;
import io.tidemark.node.service.AccessControl.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /v1/access}: the access mode, permission checks and root key recovery. */
@Controller(value = "/v1/access", consumes = MediaType.ALL, produces = MediaType.ALL)
final class AccessResource {

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  AccessResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          AccessStatus status =
              responses.valueOrThrow(services.open().access().access(exchange.context()));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("mode", status.mode().word());
                json.writeNumberField("root_keys", status.rootKeys());
                json.writeArrayFieldStart("denials");
                for (Denial denial : status.denials()) {
                  json.writeStartObject();
                  AccessJson.write(json, denial);
                  json.writeEndObject();
                }
                json.writeEndArray();
              });
        });
  }

  @Put
  @RequiresPermission(Permission.ROOT)
  CompletionStage<HttpResponse<byte[]>> put(HttpRequest<?> request) {
    return exchanges.withBody(request, this::put);
  }

  private HttpResponse<byte[]> put(Exchange exchange, byte[] body) throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    JsonFields fields = Requests.fields(body);
    if (!fields.has("mode")) {
      fields.addError("mode", "is required: " + Requests.apiNames(AccessMode.class));
    }
    AccessMode mode = RuleParser.constant(fields, "mode", AccessMode.class, AccessMode.OFF);
    Requests.check(fields);
    Changed<AccessMode> changed =
        responses.valueOrThrow(services.open().access().setMode(exchange.context(), mode));
    return responses.json(
        exchange,
        json -> {
          json.writeStringField("mode", changed.value().word());
          AccessJson.writePropagation(json, changed.inForce());
        });
  }

  /** Starts root key recovery, in which the caller proves that it can read the node's disk. */
  @Get("/proof")
  @PublicRoute
  CompletionStage<HttpResponse<byte[]>> proof(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, OFFERS);
          String file = services.open().access().proofFile().toString();
          return responses.json(exchange, json -> json.writeStringField("file", file));
        });
  }

  @Post("/root-key")
  @PublicRoute
  CompletionStage<HttpResponse<byte[]>> resetRootKey(HttpRequest<?> request) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          responses.negotiate(exchange, OFFERS);
          JsonFields fields = Requests.fields(body);
          Optional<String> proof = fields.text("proof");
          if (proof.isEmpty()) {
            fields.addError(
                "proof", "is required: the content of the file that /v1/access/proof names");
          }
          Requests.check(fields);
          Issued issued =
              responses.valueOrThrow(
                  services.open().access().resetRootKey(exchange.context(), proof.orElse("")));
          return responses.json(
              exchange, HttpStatus.CREATED, json -> AccessJson.write(json, issued));
        });
  }

  @Post("/check")
  @RequiresPermission(Permission.AUDIT)
  CompletionStage<HttpResponse<byte[]>> check(HttpRequest<?> request) {
    return exchanges.withBody(request, this::check);
  }

  private HttpResponse<byte[]> check(Exchange exchange, byte[] body) throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    JsonFields fields = Requests.fields(body);
    Optional<KeyId> key = fields.text("key").filter(KeyId::isValid).map(KeyId::new);
    if (key.isEmpty()) {
      fields.addError("key", "is required: the id of a key, not the key itself");
    }
    if (!fields.has("permission")) {
      fields.addError("permission", "is required: " + Requests.apiNames(Permission.class));
    }
    Permission permission =
        RuleParser.constant(fields, "permission", Permission.class, Permission.ISSUE);
    Optional<NamespaceName> namespace = Requests.namespaceField(fields);
    Requests.check(fields);
    Verdict verdict =
        responses.valueOrThrow(
            services
                .open()
                .access()
                .check(exchange.context(), key.orElseThrow(), permission, namespace));
    return responses.json(exchange, json -> AccessJson.write(json, verdict));
  }
}
