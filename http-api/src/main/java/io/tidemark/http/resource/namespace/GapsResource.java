package io.tidemark.http.resource.namespace;

import com.fasterxml.jackson.core.JsonGenerator;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.problem.HttpProblem;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.Gaps;
import io.tidemark.node.service.Gaps.Gap;
import io.tidemark.node.service.Gaps.Report;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * {@code /v1/namespaces/{name}/gaps}: the numbers not assigned to any document, with the reasons.
 */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
final class GapsResource {

  private static final int LIMIT_DEFAULT = 1_000;

  /** Limits a CSV file to a size that people can still review. */
  private static final int CSV_PAGES_MAX = 10;

  private static final String CSV = "text/csv";

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  GapsResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get("/{name}/gaps")
  @RequiresPermission(Permission.READ)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request, @PathVariable String name) {
    return exchanges.blocking(
        request,
        exchange -> {
          boolean csv =
              responses.negotiate(exchange, List.of(ResponseFactory.JSON, CSV)).equals(CSV);
          NamespaceName namespace = Requests.namespace(name);
          Optional<String> period = exchange.parameter("period").filter(text -> !text.isEmpty());
          return csv ? csv(exchange, namespace, period) : json(exchange, namespace, period);
        });
  }

  private HttpResponse<byte[]> json(Exchange exchange, NamespaceName name, Optional<String> period)
      throws ApiErrorException {
    int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, LIMIT_DEFAULT);
    Report report = report(exchange, name, period, limit, exchange.parameter("page_token"));
    return responses.json(
        exchange,
        json -> {
          json.writeStringField("name", name.value());
          json.writeStringField("period", report.period().orElse(null));
          NamespaceJson.writeValue(json, "issued", report.issued());
          NamespaceJson.writeValue(json, "explained", report.explained());
          json.writeBooleanField("complete", report.complete());
          json.writeArrayFieldStart("gaps");
          for (Gap gap : report.gaps()) {
            write(json, gap);
          }
          json.writeEndArray();
          json.writeStringField("next_page_token", report.nextPageToken().orElse(null));
        });
  }

  private static void write(JsonGenerator json, Gap gap) throws IOException {
    json.writeStartObject();
    json.writeStringField("first", gap.first());
    json.writeStringField("last", gap.last());
    NamespaceJson.writeValue(json, "count", gap.count());
    json.writeStringField("cause", gap.cause());
    json.writeStringField("reason", gap.reason().isEmpty() ? null : gap.reason());
    json.writeStringField("time", gap.time().toString());
    json.writeStringField("by", gap.by().isEmpty() ? null : gap.by());
    json.writeStringField("transaction", gap.transaction().isEmpty() ? null : gap.transaction());
    json.writeEndObject();
  }

  /** Returns all gaps or fails, because a partial file is easily mistaken for a complete one. */
  private HttpResponse<byte[]> csv(Exchange exchange, NamespaceName name, Optional<String> period)
      throws ApiErrorException {
    for (String paging : List.of("limit", "page_token")) {
      if (exchange.parameter(paging).isPresent()) {
        throw ApiError.invalid(paging, "is not supported for CSV, which lists all gaps; remove it")
            .asException();
      }
    }
    CsvText csv =
        new CsvText("first", "last", "count", "cause", "reason", "time", "by", "transaction");
    Optional<String> next = Optional.empty();
    int pages = 0;
    do {
      if (++pages > CSV_PAGES_MAX) {
        throw ApiError.of(
                HttpProblem.NOT_ACCEPTABLE,
                "there are more than %d gaps, too many for one file; request JSON pages instead"
                    .formatted(CSV_PAGES_MAX * Gaps.PAGE_MAX))
            .asException();
      }
      Report report = report(exchange, name, period, Gaps.PAGE_MAX, next);
      for (Gap gap : report.gaps()) {
        csv.row(
            gap.first(),
            gap.last(),
            Long.toString(gap.count()),
            gap.cause(),
            gap.reason(),
            gap.time().toString(),
            gap.by(),
            gap.transaction());
      }
      next = report.nextPageToken();
    } while (next.isPresent());
    return responses.text(exchange, CSV + "; charset=utf-8", csv.toString());
  }

  private Report report(
      Exchange exchange,
      NamespaceName name,
      Optional<String> period,
      int limit,
      Optional<String> pageToken)
      throws ApiErrorException {
    return responses.valueOrThrow(
        services.open().gaps().report(exchange.context(), name, period, limit, pageToken));
  }
}
