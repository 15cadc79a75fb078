package io.tidemark.node;

import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IdempotentIds;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adds details from the stored namespace to the error of a failed issue request. */
record ExplainedIssuing(IssuingService issuing, NamespaceService namespaces) implements IdIssuing {

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    return issuing.tryIssue(request, text);
  }

  @Override
  public Result<List<String>> issue(IssueRequest request) {
    return namespaces.explained(request, issuing.issue(request));
  }

  @Override
  public @Nullable CompletableFuture<Result<Consumer<IdText>>> issueAsync(IssueRequest request) {
    CompletableFuture<Result<Consumer<IdText>>> issued = issuing.issueAsync(request);
    return issued == null
        ? null
        : issued.thenApply(result -> namespaces.explained(request, result));
  }

  @Override
  public Result<IdempotentIds> issueIdempotent(IssueRequest request) {
    return namespaces.explained(request, issuing.issueIdempotent(request));
  }

  @Override
  public @Nullable CompletableFuture<Result<IdempotentIds>> issueIdempotentAsync(
      IssueRequest request) {
    CompletableFuture<Result<IdempotentIds>> issued = issuing.issueIdempotentAsync(request);
    return issued == null
        ? null
        : issued.thenApply(result -> namespaces.explained(request, result));
  }
}
