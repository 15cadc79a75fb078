package io.tidemark.http.resource.transaction;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.MayCreate;
import io.tidemark.http.annotation.PerTenant;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.Deleted;
import io.tidemark.http.api.transaction.Destination;
import io.tidemark.http.api.transaction.DestinationList;
import io.tidemark.http.api.transaction.DestinationRequest;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.register.compensation.DestinationService;
import io.tidemark.node.service.request.Problem.Code;
import java.util.Optional;

/** {@code /v1/destinations}: the URLs that compensations may call. */
@Controller(value = "/v1/destinations", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Transactions")
final class DestinationsResource {

  private final Services services;

  DestinationsResource(Services services) {
    this.services = services;
  }

  /** List the allowed destinations of compensations. */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.AUDIT)
  DestinationList listDestinations(Exchange exchange) {
    return new DestinationList(
        destinations().all(exchange.context()).stream()
            .map(stored -> Destination.of(stored, Optional.empty()))
            .toList());
  }

  /** Allow a destination for compensations. */
  @Put("/{destination}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @PerTenant
  @MayCreate
  HttpResponse<Destination> putDestination(
      Exchange exchange, @PathVariable String destination, @Body DestinationRequest body) {
    Optional<WebhookSecret> secret = Optional.ofNullable(body.secret()).map(WebhookSecret::new);
    return respond(
        destinations()
            .put(exchange.context(), Requests.namespace(destination), body.url(), secret));
  }

  /** Rotate a destination's signing secret. */
  @Post("/{destination}/rotate")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @PerTenant
  @EmptyBody
  @Errors(Code.DESTINATION_NOT_FOUND)
  HttpResponse<Destination> rotateDestination(Exchange exchange, @PathVariable String destination) {
    return respond(destinations().rotate(exchange.context(), Requests.namespace(destination)));
  }

  /** Delete a destination. */
  @Delete("/{destination}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  @PerTenant
  @Errors(Code.DESTINATION_NOT_FOUND)
  Deleted deleteDestination(Exchange exchange, @PathVariable String destination) {
    NamespaceName name = Requests.namespace(destination);
    destinations().delete(exchange.context(), name);
    return Deleted.of(name.value());
  }

  private static HttpResponse<Destination> respond(DestinationService.Put put) {
    return HttpResponse.status(put.created() ? HttpStatus.CREATED : HttpStatus.OK)
        .body(Destination.of(put.destination(), put.secret()));
  }

  private DestinationService destinations() {
    return services.open().destinations();
  }
}
