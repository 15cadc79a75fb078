package io.tidemark.http.resource.register;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.register.ExplainRequest;
import io.tidemark.http.api.register.ExplainedGap;
import io.tidemark.http.api.register.Gap;
import io.tidemark.http.api.register.GapReport;
import io.tidemark.http.csv.CsvFormat;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.resource.Services;
import io.tidemark.node.register.gap.GapSelection;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.gap.GapService.Report;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/namespaces/{name}/gaps}: the numbers not assigned to any document, with the reasons.
 */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Namespaces")
final class GapsResource {

  /** Limits a CSV file to a size that people can still review. */
  private static final int CSV_PAGES_MAX = 10;

  private final Services services;
  private final ResponseFactory responses;

  GapsResource(Services services, ResponseFactory responses) {
    this.services = services;
    this.responses = responses;
  }

  /**
   * List the gaps in a sequence.
   *
   * @param period a label, or {@code all}; by default the current period, or all if a date is given
   * @param series only this series; by default all
   * @param from the first document date, such as {@code 2026-12-01}
   * @param to the last document date, inclusive
   * @param excel {@code true} for CSV that spreadsheets show unchanged
   * @param separator of CSV: comma (the default), semicolon, tab or pipe
   * @param names {@code true} for CSV that has each key's name before its id
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get("/{name}/gaps")
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.READ)
  @ApiResponse(
      responseCode = "200",
      content = {
        @Content(
            mediaType = ResponseFactory.JSON,
            schema = @Schema(implementation = GapReport.class)),
        @Content(mediaType = CsvRequests.CSV, schema = @Schema(type = "string"))
      })
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.WRONG_KIND, Code.SERIES_INVALID, Code.PAGE_TOKEN_INVALID})
  HttpResponse<?> listGaps(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable String period,
      @QueryValue @Nullable String series,
      @QueryValue @Nullable String from,
      @QueryValue @Nullable String to,
      @QueryValue @Nullable String excel,
      @QueryValue @Nullable String separator,
      @QueryValue("include_names") @Nullable String names,
      @QueryValue(defaultValue = "1000") @Min(1) @Max(1_000) int limit,
      @QueryValue("page_token") @Nullable String pageToken) {
    String mediaType =
        responses.negotiate(exchange, List.of(ResponseFactory.JSON, CsvRequests.CSV));
    NamespaceName namespace = Requests.namespace(name);
    GapSelection selection =
        new GapSelection(
            Filters.given(period),
            Filters.given(series),
            Requests.day("from", from),
            Requests.day("to", to));
    Filters.requireOrdered(selection.from(), selection.to());
    if (mediaType.equals(CsvRequests.CSV)) {
      CsvFormat format = CsvRequests.format(exchange, "gaps", excel, separator);
      return csv(
          exchange,
          namespace,
          selection,
          CsvTable.gaps(format, CsvRequests.who(services, exchange, names)));
    }
    CsvRequests.rejectFormat(exchange);
    Report report =
        gaps()
            .report(
                exchange.context(), namespace, selection, limit, Optional.ofNullable(pageToken));
    return responses.json(
        exchange, HttpResponse.ok(GapReport.of(namespace, selection.series(), report)));
  }

  /** Give a reason for skipped numbers. Repeatable; the numbers can still be imported. */
  @Post("/{name}/gaps/explain")
  @Idempotent
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.MANAGE)
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.WRONG_KIND,
    Code.ID_INVALID,
    Code.PRECONDITION_FAILED,
    Code.LIMIT_REACHED
  })
  ExplainedGap explainGap(Exchange exchange, @PathVariable String name, @Body ExplainRequest body) {
    NamespaceName namespace = Requests.namespace(name);
    var typed =
        new GapService.Span(
            body.first(), Objects.requireNonNullElse(Filters.given(body.last()), body.first()));
    boolean replace = Objects.requireNonNullElse(body.overwrite(), true);
    GapService.Explained explained =
        gaps().explain(exchange.context(), namespace, typed, body.reason(), replace);
    GapService.Span span = explained.span();
    return new ExplainedGap(
        name,
        span.first(),
        span.last(),
        body.reason(),
        explained.warning().map(List::of).orElse(null));
  }

  /** Returns all gaps or fails, because a partial file is easily mistaken for a complete one. */
  private HttpResponse<byte[]> csv(
      Exchange exchange, NamespaceName name, GapSelection selection, CsvTable<Gap> table) {
    StringBuilder csv = new StringBuilder(table.header());
    Optional<String> next = Optional.empty();
    int pages = 0;
    do {
      if (++pages > CSV_PAGES_MAX) {
        throw ProblemException.refused(
            Problem.Code.NOT_ACCEPTABLE,
            "there are more than %d gaps, too many for one file; request JSON pages instead"
                .formatted(CSV_PAGES_MAX * GapService.PAGE_MAX));
      }
      Report report = gaps().report(exchange.context(), name, selection, GapService.PAGE_MAX, next);
      csv.append(table.rows(report.gaps().stream().map(Gap::of).toList()));
      next = report.nextPageToken();
    } while (next.isPresent());
    return responses.text(exchange, CsvRequests.CONTENT_TYPE, csv.toString());
  }

  private GapService gaps() {
    return services.open().gaps();
  }
}
