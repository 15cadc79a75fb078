package io.tidemark.node.operate.meter;

import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Counts the requests for IDs that fail with a 5xx status, for every protocol. */
public record MeteredIssuing(IdIssuing issuing, IssuingMeters meters) implements IdIssuing {

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Result<IdText> result = issuing.tryIssue(request, text);
    countError(result);
    return result;
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return issuing
        .issue(request, blocking)
        .whenComplete((result, thrown) -> {
          if (thrown == null) {
            countError(result);
          } else {
            meters.error(Problem.Code.INTERNAL_ERROR);
          }
        });
  }

  private void countError(@Nullable Result<?> result) {
    if (result instanceof Result.Failure<?>(Problem problem) && problem.code().status() >= 500) {
      meters.error(problem.code());
    }
  }
}
