package io.tidemark.http.resource.register;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.register.PeriodPage;
import io.tidemark.http.api.register.PeriodPage.ListedPeriod;
import io.tidemark.http.api.register.SeriesPage;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.register.line.LineService;
import io.tidemark.node.service.request.Problem.Code;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists the series and the periods of a sequence. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Namespaces")
final class LinesResource {

  private final Services services;

  LinesResource(Services services) {
    this.services = services;
  }

  /**
   * List the series of a namespace. The list is empty if its IDs have no series.
   *
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get("/{name}/series")
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.READ)
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.PAGE_TOKEN_INVALID})
  SeriesPage listSeries(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(defaultValue = "1000") @Min(1) @Max(LineService.PAGE_MAX) int limit,
      @QueryValue("page_token") @Nullable String pageToken) {
    NamespaceName namespace = Requests.namespace(name);
    return SeriesPage.of(
        lines().series(exchange.context(), namespace, limit, Optional.ofNullable(pageToken)));
  }

  /**
   * List the periods of a namespace, newest first. The list is empty if it never resets.
   *
   * @param series only the periods of this series' counter
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get("/{name}/periods")
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.READ)
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.SERIES_INVALID, Code.PAGE_TOKEN_INVALID})
  PeriodPage listPeriods(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable String series,
      @QueryValue(defaultValue = "1000") @Min(1) @Max(LineService.PAGE_MAX) int limit,
      @QueryValue("page_token") @Nullable String pageToken) {
    NamespaceName namespace = Requests.namespace(name);
    var page =
        lines()
            .periods(
                exchange.context(),
                namespace,
                Filters.given(series),
                limit,
                Optional.ofNullable(pageToken));
    return new PeriodPage(
        page.items().stream().map(ListedPeriod::of).toList(), page.nextPageToken().orElse(null));
  }

  private LineService lines() {
    return services.open().lines();
  }
}
