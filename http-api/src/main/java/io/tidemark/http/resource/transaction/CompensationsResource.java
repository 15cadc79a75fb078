package io.tidemark.http.resource.transaction;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.transaction.CompensationPage;
import io.tidemark.http.api.transaction.CompensationResponse;
import io.tidemark.http.api.transaction.Reason;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Ending;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.resource.Services;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.compensation.CompensationService.Phase;
import io.tidemark.node.service.request.Problem.Code;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/compensations}: the webhooks that undo a transaction's steps in other systems. */
@Controller(value = "/v1/compensations", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Transactions")
final class CompensationsResource {

  private final Services services;

  CompensationsResource(Services services) {
    this.services = services;
  }

  /**
   * List compensations.
   *
   * @param state only compensations in this state
   * @param transaction only compensations of this transaction
   * @param failing only pending compensations whose call has failed at least three times
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.READ)
  @Errors(Code.PAGE_TOKEN_INVALID)
  CompensationPage listCompensations(
      Exchange exchange,
      @QueryValue @Nullable Phase state,
      @QueryValue @Nullable String transaction,
      @QueryValue(defaultValue = "false") boolean failing,
      @QueryValue(defaultValue = "100") @Min(1) @Max(CompensationService.PAGE_MAX) int limit,
      @QueryValue("page_token") @Nullable String pageToken) {
    CompensationService.Page page =
        compensations()
            .list(
                exchange.context(),
                state,
                transaction,
                failing,
                limit,
                Optional.ofNullable(pageToken));
    return new CompensationPage(
        page.compensations().stream().map(CompensationResponse::of).toList(),
        page.nextPageToken().orElse(null));
  }

  /** Get a compensation. The permission {@code issue} is accepted instead of {@code read}. */
  @Get("/{id}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.READ, or = Permission.ISSUE)
  @Errors(Code.COMPENSATION_NOT_FOUND)
  CompensationResponse getCompensation(Exchange exchange, @PathVariable String id) {
    return CompensationResponse.of(compensations().get(exchange.context(), id));
  }

  /** Retry a compensation now. */
  @Post("/{id}/retry")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @EmptyBody
  @Errors({Code.COMPENSATION_NOT_FOUND, Code.COMPENSATION_CONFLICT})
  CompensationResponse retryCompensation(Exchange exchange, @PathVariable String id) {
    return CompensationResponse.of(compensations().retry(exchange.context(), id));
  }

  /**
   * Dismiss a compensation that is no longer needed.
   *
   * @param dryRun whether to only check the request
   */
  @Post("/{id}/dismiss")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @Errors({Code.COMPENSATION_NOT_FOUND, Code.COMPENSATION_CONFLICT})
  @Irreversible("a dismissed compensation is never called")
  CompensationResponse dismissCompensation(
      Exchange exchange,
      @PathVariable String id,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @Body Reason body) {
    String reason = Objects.requireNonNullElse(body.reason(), "");
    CompensationResponse dismissed =
        services.change(
            exchange,
            dryRun,
            context -> CompensationResponse.of(compensations().dismiss(context, id, reason)));
    new Ending(dismissed.state(), dismissed.reason(), dismissed.changedAt(), dismissed.by())
        .warnIfEarlier(exchange, reason);
    return dismissed;
  }

  private GuardedCompensations compensations() {
    return services.open().compensations();
  }
}
