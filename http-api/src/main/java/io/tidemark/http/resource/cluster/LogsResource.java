package io.tidemark.http.resource.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.tidemark.access.Permission;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.http.edge.RecentRequests.Request;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.DurationText;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** {@code GET /logs}: this node's recent requests, as HTML or newline-delimited JSON. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
final class LogsResource {

  private static final String LINES = "application/x-ndjson";
  private static final String PAGE = "text/html";
  private static final int LIMIT_DEFAULT = 1_000;
  private static final String HEAD =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <title>Requests</title>
      <style>
        body { font: 14px system-ui, sans-serif; margin: 2em; }
        table { border-collapse: collapse; }
        td, th { padding: .2em 1em .2em 0; text-align: left; white-space: nowrap; }
        td:nth-child(5) { white-space: normal; word-break: break-all; }
        .bad { color: #b00020; }
        input { margin: 0 1em .5em 0; }
      </style>
      <h1>Requests to this node</h1>
      <form>
        <input name="request_id" placeholder="request id">
        <input name="path" placeholder="part of the path">
        <input name="status" placeholder="status, such as 503 or 5xx" size="24">
        <input name="since" placeholder="since, such as 15m">
        <button>Show</button>
      </form>
      <table>
      <tr><th>Time<th>Status<th>Took<th>Method<th>Path<th>Principal<th>Request id
      """;

  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  LogsResource(RequestRunner exchanges, ResponseFactory responses) {
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get("/logs")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> get(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          boolean page = responses.negotiate(exchange, List.of(LINES, PAGE)).equals(PAGE);
          int limit = Requests.pageSize(exchange, LIMIT_DEFAULT, 9_999);
          List<Request> latest = RecentRequests.PROCESS.latest(filter(exchange), limit);
          StringBuilder text = new StringBuilder(page ? HEAD : "");
          latest.forEach(one -> text.append(page ? row(one) : line(one)));
          return responses.text(
              exchange, (page ? PAGE : LINES) + "; charset=utf-8", text.toString());
        });
  }

  private static Predicate<Request> filter(Exchange exchange) throws ApiErrorException {
    String id = exchange.parameter("request_id").orElse("");
    String path = exchange.parameter("path").orElse("");
    String status = exchange.parameter("status").orElse("");
    if (!status.matches("([1-5][0-9]{2}|[1-5]xx)?")) {
      throw ApiError.invalid("status", "must be a status such as 503, or 5xx").asException();
    }
    Instant since = since(exchange.parameter("since").orElse(""));
    return request ->
        (id.isEmpty() || request.id().equals(id))
            && request.path().contains(path)
            && Integer.toString(request.status()).startsWith(status.replace("x", ""))
            && !request.time().isBefore(since);
  }

  /** Parses a timestamp, or a duration before now. */
  private static Instant since(String text) throws ApiErrorException {
    OptionalLong ago = DurationText.parse(text);
    if (text.isEmpty() || ago.isPresent()) {
      return text.isEmpty() ? Instant.EPOCH : Instant.now().minusMillis(ago.getAsLong());
    }
    try {
      return Instant.parse(text);
    } catch (DateTimeException e) {
      throw ApiError.invalid("since", "must be a time such as 2026-12-22T10:00:00Z, or 15m")
          .asException();
    }
  }

  private static String line(Request request) {
    ObjectNode line =
        new JsonMapper()
            .createObjectNode()
            .put("time", request.time().toString())
            .put("request_id", request.id())
            .put("principal", request.principal().isEmpty() ? null : request.principal())
            .put("method", request.method())
            .put("path", request.path())
            .put("status", request.status());
    if (request.micros() >= 0) {
      line.put("micros", request.micros());
    }
    try {
      return new JsonMapper().writeValueAsString(line) + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("could not serialize a request as JSON", e);
    }
  }

  private static String row(Request request) {
    return "<tr%s><td>%s<td>%d<td>%s<td>%s<td>%s<td>%s<td>%s\n"
        .formatted(
            request.status() >= 500 ? " class=\"bad\"" : "",
            request.time(),
            request.status(),
            request.micros() < 0 ? "" : "%.1f ms".formatted(request.micros() / 1e3),
            escaped(request.method()),
            escaped(request.path()),
            escaped(request.principal()),
            escaped(request.id()));
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
