package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Confidential;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.LoggedRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.http.edge.RecentRequests.Request;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.DurationText;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code GET /logs}: this node's recent requests, as HTML or newline-delimited JSON. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Confidential
@Tag(name = "Node")
final class LogsResource {

  private static final String LINES = "application/x-ndjson";
  private static final String PAGE = "text/html";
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
        <input name="namespace" placeholder="namespace">
        <label><input type="checkbox" name="slow" value="true">only slow requests for IDs</label>
        <button>Show</button>
      </form>
      <p>Requests for IDs are kept only if they fail, or take 100 ms or more.
      <table>
      <tr><th>Time<th>Status<th>Took<th>Method<th>Path<th>Principal<th>Request id<th>Namespace<th>Waited for
      """;

  private final ResponseFactory responses;

  LogsResource(ResponseFactory responses) {
    this.responses = responses;
  }

  /**
   * List the node's recent requests. Those for IDs are kept only if they fail or are slow.
   *
   * @param requestId only the request with this id
   * @param path only requests whose path contains this
   * @param status only this status, such as 503 or 5xx
   * @param since a time, or how long ago, such as 15m
   * @param namespace only requests for IDs of this namespace
   * @param slow only requests for IDs that took 100 ms or more
   * @param limit the maximum number of items to return
   */
  @Get("/logs")
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.OPERATE)
  @ApiResponse(
      responseCode = "200",
      content = {
        @Content(mediaType = LINES, schema = @Schema(implementation = LoggedRequest.class)),
        @Content(mediaType = PAGE, schema = @Schema(type = "string"))
      })
  HttpResponse<?> listRequests(
      Exchange exchange,
      @QueryValue("request_id") @Nullable String requestId,
      @QueryValue @Nullable String path,
      @QueryValue @Nullable String status,
      @QueryValue @Nullable String since,
      @QueryValue @Nullable String namespace,
      @QueryValue(defaultValue = "false") boolean slow,
      @QueryValue(defaultValue = "1000") @Min(1) @Max(9_999) int limit) {
    boolean page = responses.negotiate(exchange, List.of(LINES, PAGE)).equals(PAGE);
    Optional<NamespaceName> only =
        Requests.namespace("namespace", ApiJson.emptyToNull(orEmpty(namespace)));
    Predicate<Request> filter =
        filter(orEmpty(requestId), orEmpty(path), orEmpty(status), orEmpty(since))
            .and(request -> (!slow || request.isSlow()) && only.map(request::isFor).orElse(true));
    StringBuilder text = new StringBuilder(page ? HEAD : "");
    RecentRequests.PROCESS
        .latest(filter, limit)
        .forEach(one -> text.append(page ? row(one) : line(one)));
    return responses.text(exchange, (page ? PAGE : LINES) + "; charset=utf-8", text.toString());
  }

  private static String orEmpty(@Nullable String text) {
    return text == null ? "" : text;
  }

  private static Predicate<Request> filter(String id, String path, String status, String start) {
    if (!status.matches("([1-5][0-9]{2}|[1-5]xx)?")) {
      throw HttpProblems.invalid("status", "must be a status such as 503, or 5xx");
    }
    Instant since = since(start);
    return request ->
        (id.isEmpty() || request.id().equals(id))
            && request.path().contains(path)
            && Integer.toString(request.status()).startsWith(status.replace("x", ""))
            && !request.time().isBefore(since);
  }

  /** Parses a timestamp, or a duration before now. */
  private static Instant since(String text) {
    OptionalLong ago = DurationText.parse(text);
    if (text.isEmpty() || ago.isPresent()) {
      return text.isEmpty() ? Instant.EPOCH : Instant.now().minusMillis(ago.getAsLong());
    }
    try {
      return Instant.parse(text);
    } catch (DateTimeException e) {
      throw HttpProblems.invalid("since", "must be a time such as 2026-12-22T10:00:00Z, or 15m");
    }
  }

  private static String line(Request request) {
    return new String(ApiJson.write(request.logged()), StandardCharsets.UTF_8) + "\n";
  }

  private static String row(Request request) {
    LoggedRequest logged = request.logged();
    return "<tr%s><td>%s<td>%d<td>%s<td>%s<td>%s<td>%s<td>%s<td>%s<td>%s\n"
        .formatted(
            request.status() >= 500 ? " class=\"bad\"" : "",
            request.time(),
            request.status(),
            request.micros() < 0 ? "" : millis(request.micros()),
            escaped(request.method()),
            escaped(request.path()),
            escaped(request.principal()),
            escaped(request.id()),
            logged.namespace() == null ? "" : escaped(logged.tenant() + "/" + logged.namespace()),
            Objects.requireNonNullElse(logged.waitMicros(), Map.<String, Long>of())
                .entrySet()
                .stream()
                .map(wait -> wait.getKey() + " " + millis(wait.getValue()))
                .collect(Collectors.joining(", ")));
  }

  private static String millis(long micros) {
    return "%.1f ms".formatted(micros / 1e3);
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
