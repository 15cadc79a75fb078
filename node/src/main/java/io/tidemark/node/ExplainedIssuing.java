package io.tidemark.node;

import io.tidemark.node.issue.IssuingDesk;
import io.tidemark.node.namespace.NamespaceDesk;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.OnceIds;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Adds details from the stored namespace to the error of a failed issue request. */
record ExplainedIssuing(IssuingDesk issuing, NamespaceDesk namespaces) implements IdIssuing {

  @Override
  public @Nullable Answer<IdText> tryIssue(IssueRequest request, IdText text) {
    return issuing.tryIssue(request, text);
  }

  @Override
  public Answer<List<String>> issue(IssueRequest request) {
    return namespaces.explained(request, issuing.issue(request));
  }

  @Override
  public @Nullable CompletableFuture<Answer<Consumer<IdText>>> issueLater(IssueRequest request) {
    CompletableFuture<Answer<Consumer<IdText>>> issued = issuing.issueLater(request);
    return issued == null
        ? null
        : issued.thenApply(result -> namespaces.explained(request, result));
  }

  @Override
  public Answer<OnceIds> issueOnce(IssueRequest request) {
    return namespaces.explained(request, issuing.issueOnce(request));
  }

  @Override
  public @Nullable CompletableFuture<Answer<OnceIds>> issueOnceLater(IssueRequest request) {
    CompletableFuture<Answer<OnceIds>> issued = issuing.issueOnceLater(request);
    return issued == null
        ? null
        : issued.thenApply(result -> namespaces.explained(request, result));
  }
}
