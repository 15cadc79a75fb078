package io.tidemark.tools.document;

import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.api.namespace.ImportRequest;
import io.tidemark.http.api.namespace.ImportResult;
import io.tidemark.http.file.document.DocumentRow;
import io.tidemark.http.file.document.RowProblem;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends batches of rows to the import route, and retries while the cluster is unavailable. */
final class ImportClient {

  private static final Pattern DOCUMENT = Pattern.compile("documents\\[(\\d{1,4})]");
  private static final Pattern ROW_FIELD = Pattern.compile(DOCUMENT + "\\.?(.*)");
  private static final Set<Integer> TEMPORARY = Set.of(502, 503, 504);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
  private static final Duration RETRY_TIME_MAX = Duration.ofMinutes(1);

  private final Function<ApiCall, ApiResult> api;
  private final String path;
  private final Consumer<String> notices;
  private boolean hasResponded;

  /**
   * The response to a batch.
   *
   * @param result null if and only if there are problems
   */
  record Outcome(@Nullable ImportResult result, List<RowProblem> problems) {}

  ImportClient(Function<ApiCall, ApiResult> api, String namespacePath, Consumer<String> notices) {
    this.api = api;
    this.path = namespacePath + "/documents/import";
    this.notices = notices;
  }

  Outcome send(List<DocumentRow> rows, boolean dryRun)
      throws ImportFailedException, InterruptedException {
    ImportRequest request =
        new ImportRequest(rows.stream().map(ImportClient::toRequest).toList(), dryRun, null);
    ApiResult.Response response =
        switch (retrying(ApiCall.idempotent("POST", path, request))) {
          case ApiResult.Response received -> received;
          case ApiResult.Unreachable none -> throw new ImportFailedException(Failure.of(none));
          case ApiResult.Unknown unknown -> throw new ImportFailedException(Failure.of(unknown));
        };
    if (response.succeeded()) {
      return new Outcome(response.as(ImportResult.class), List.of());
    }
    ProblemDetails details = response.tryAs(ProblemDetails.class).orElse(null);
    List<RowProblem> problems = details == null ? List.of() : problems(details, rows);
    if (!problems.isEmpty()) {
      return new Outcome(null, problems);
    }
    throw new ImportFailedException(
        details != null && "path_not_found".equals(details.code())
            ? Failure.of(ExitCode.FAILED, "the node can't import documents; upgrade the cluster")
            : Failure.of(response));
  }

  private ApiResult retrying(ApiCall call) throws InterruptedException {
    long deadline = System.nanoTime() + RETRY_TIME_MAX.toNanos();
    for (boolean first = true; ; first = false) {
      ApiResult result = api.apply(call);
      hasResponded |= result instanceof ApiResult.Response;
      // If no node has ever responded, the endpoints are probably wrong.
      boolean temporary =
          result instanceof ApiResult.Response response
              ? TEMPORARY.contains(response.status())
              : hasResponded;
      if (!temporary || System.nanoTime() - deadline > 0) {
        return result;
      } else if (first) {
        notices.accept("retrying for up to a minute: " + result.why());
      }
      Thread.sleep(RETRY_PAUSE);
    }
  }

  private static List<RowProblem> problems(ProblemDetails details, List<DocumentRow> rows) {
    List<RowProblem> problems = new ArrayList<>();
    List<ProblemDetails.FieldError> errors = details.errors();
    for (ProblemDetails.FieldError error :
        errors == null ? List.<ProblemDetails.FieldError>of() : errors) {
      Matcher field = ROW_FIELD.matcher(error.field());
      if (field.matches() && Integer.parseInt(field.group(1)) < rows.size()) {
        problems.add(
            rows.get(Integer.parseInt(field.group(1)))
                .problem((field.group(2) + " " + withRows(error.detail(), rows)).strip()));
      }
    }
    return problems;
  }

  /** Replaces a reference to another document of the request with its row. */
  private static String withRows(String detail, List<DocumentRow> rows) {
    return DOCUMENT
        .matcher(detail)
        .replaceAll(
            found -> {
              int index = Integer.parseInt(found.group(1));
              return index < rows.size() ? "row " + rows.get(index).row() : found.group();
            });
  }

  private static ImportRequest.ImportRow toRequest(DocumentRow row) {
    return new ImportRequest.ImportRow(
        row.id(),
        given(row.ref()),
        given(row.date()),
        given(row.state()),
        given(row.transaction()),
        null,
        null,
        null);
  }

  private static @Nullable String given(String text) {
    return text.isEmpty() ? null : text;
  }
}
