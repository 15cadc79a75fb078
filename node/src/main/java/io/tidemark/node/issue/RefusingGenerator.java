package io.tidemark.node.issue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.List;

/** Fails every request for a sequence with a fixed problem. */
final class RefusingGenerator implements IdGenerator {

  private final Problem problem;

  RefusingGenerator(Problem problem) {
    this.problem = problem;
  }

  @Override
  public Kind kind() {
    return Kind.SEQUENCE;
  }

  @Override
  public Result<IdText> tryIssue(int count, IdText text) {
    return Result.failure(problem);
  }

  @Override
  public Result<List<String>> issue(int count, long deadlineNanos) {
    return Result.failure(problem);
  }

  @Override
  public long remaining() {
    return 0;
  }
}
