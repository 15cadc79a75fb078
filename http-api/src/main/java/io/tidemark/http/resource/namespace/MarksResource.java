package io.tidemark.http.resource.namespace;

import static io.tidemark.http.problem.ApiError.valueOrThrow;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.MayReplay;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.namespace.RaiseRequest;
import io.tidemark.http.api.namespace.RaisedMark;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.Marks.Raised;
import io.tidemark.node.service.request.Problem.Code;
import java.util.Optional;

/** Moves the high-water marks of a sequence. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Namespaces")
final class MarksResource {

  private final Services services;

  MarksResource(Services services) {
    this.services = services;
  }

  /** Raise a sequence's high-water mark. */
  @Post("/{name}/raise")
  @RequiresPermission(Permission.MANAGE)
  @Parameter(
      name = "Idempotency-Key",
      in = ParameterIn.HEADER,
      description = "a random key that makes the request idempotent")
  @MayReplay
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.MARK_NOT_RAISED,
    Code.TRANSACTIONS_OPEN,
    Code.WRONG_KIND,
    Code.IDEMPOTENCY_KEY_REUSED
  })
  HttpResponse<RaisedMark> raiseMark(
      Exchange exchange, @PathVariable String name, @Body RaiseRequest body)
      throws ApiErrorException {
    NamespaceName namespace = Requests.namespace(name);
    Optional<String> period = Optional.ofNullable(body.period());
    Idempotency.ByKey key = IdempotencyKey.of(exchange.getHeaders().getAll(IdempotencyKey.NAME));
    Raised raised =
        valueOrThrow(
            services
                .open()
                .marks()
                .raise(
                    exchange.context(),
                    namespace,
                    period,
                    body.to(),
                    key == null ? null : key.key()));
    MutableHttpResponse<RaisedMark> response =
        HttpResponse.ok(new RaisedMark(name, body.period(), raised.from(), raised.to()));
    return raised.replayed()
        ? response.header(IdempotencyKey.REPLAYED.toString(), "true")
        : response;
  }
}
