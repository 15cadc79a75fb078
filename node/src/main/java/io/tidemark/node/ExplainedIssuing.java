package io.tidemark.node;

import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Result;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Adds details from the stored namespace to the error of a failed issue request. */
record ExplainedIssuing(IssuingService issuing, NamespaceService namespaces) implements IdIssuing {

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    return issuing.tryIssue(request, text);
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return issuing
        .issue(request, blocking)
        .thenApply(result -> namespaces.explained(request, result));
  }
}
