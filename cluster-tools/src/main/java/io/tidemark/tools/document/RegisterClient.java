package io.tidemark.tools.document;

import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.FieldFault.RowCode;
import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.api.register.DocumentPage;
import io.tidemark.http.api.register.ImportRequest;
import io.tidemark.http.api.register.ImportResult;
import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.http.json.ApiNames;
import io.tidemark.importer.RegisterAccess;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.namespace.NamespacePath;
import io.tidemark.tools.output.Pages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches a register over HTTP, and retries while the cluster is unavailable. */
final class RegisterClient implements RegisterAccess {

  private static final Set<Integer> TEMPORARY = Set.of(502, 503, 504);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
  private static final Duration RETRY_TIME_MAX = Duration.ofMinutes(1);

  private final ClientOptions client;
  private final ApiClient api;
  private final String path;
  private final Consumer<String> notices;
  private boolean hasResponded;

  RegisterClient(ClientOptions client, String namespace, Consumer<String> notices) {
    this.client = client;
    this.api = new ApiClient(client.endpoints());
    this.path = NamespacePath.of(namespace);
    this.notices = notices;
  }

  @Override
  public Namespace namespace() {
    return get(path, Namespace.class);
  }

  @Override
  public BatchOutcome importBatch(ImportRequest request) {
    ApiResult.Response response =
        send(ApiCall.idempotent("POST", path + "/documents/import", request));
    if (response.succeeded()) {
      return new Accepted(response.as(ImportResult.class));
    }
    Optional<ProblemDetails> problem = response.tryAs(ProblemDetails.class);
    List<FieldFault> faults =
        problem.map(ProblemDetails::errors).orElse(List.of()).stream()
            .map(error -> new FieldFault(error.field(), error.detail(), codeOf(error)))
            .toList();
    if (faults.stream().anyMatch(Refused::namesRow)) {
      return new Refused(faults);
    }
    throw new RequestFailedException(Failure.of(response));
  }

  private static RowCode codeOf(ProblemDetails.FieldError error) {
    return Stream.of(RowCode.values())
        .filter(code -> ApiNames.of(code).equals(error.code()))
        .findFirst()
        .orElse(RowCode.INVALID_ROW);
  }

  /** The node reads the next page while this thread processes the current one. */
  @Override
  public void list(
      @Nullable String period, @Nullable String series, Consumer<ListedDocument> documents) {
    String all = path + "/documents?limit=" + DocumentService.PAGE_MAX;
    String first =
        Pages.withParameter(Pages.withParameter(all, "period", period), "series", series);
    DocumentPage page = get(first, DocumentPage.class);
    try (ExecutorService ahead = Executors.newSingleThreadExecutor()) {
      while (page.nextPageToken() != null) {
        String next = Pages.withParameter(first, "page_token", page.nextPageToken());
        CompletableFuture<DocumentPage> following =
            CompletableFuture.supplyAsync(() -> get(next, DocumentPage.class), ahead);
        page.documents().forEach(documents);
        page = following.join();
      }
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
    page.documents().forEach(documents);
  }

  private <T> T get(String target, Class<T> type) {
    ApiResult.Response response = send(ApiCall.get(target));
    if (!response.succeeded()) {
      throw new RequestFailedException(Failure.of(response));
    }
    return response.as(type);
  }

  private ApiResult.Response send(ApiCall call) {
    return switch (retrying(client.addressed(call))) {
      case ApiResult.Response response -> response;
      case ApiResult.Unreachable none -> throw new RequestFailedException(Failure.of(none));
      case ApiResult.Unknown unknown -> throw new RequestFailedException(Failure.of(unknown));
    };
  }

  private ApiResult retrying(ApiCall call) {
    long deadline = System.nanoTime() + RETRY_TIME_MAX.toNanos();
    for (boolean first = true; ; first = false) {
      ApiResult result = api.call(call);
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
      try {
        Thread.sleep(RETRY_PAUSE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return result;
      }
    }
  }
}
