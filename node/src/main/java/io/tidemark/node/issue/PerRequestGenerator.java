package io.tidemark.node.issue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Issues for a monotonic sequence whose requests can't share a reservation, because each has a
 * series or a date.
 */
record PerRequestGenerator(NamespaceKey namespace, DatedNumbers numbers) implements IdGenerator {

  @Override
  public Kind kind() {
    return Kind.SEQUENCE;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(int count, IdText text) {
    return null;
  }

  @Override
  public Result<List<String>> issue(int count, long deadlineNanos) {
    Supplier<Result<List<String>>> changed =
        () ->
            Result.failure(
                Problem.unavailable(
                    Problem.Code.NO_QUORUM, "the namespace's rule was changed; retry the request"));
    return Objects.requireNonNullElseGet(
        numbers.issue(namespace, null, "", count, changed), changed);
  }

  @Override
  public Wait waitsFor() {
    return Wait.LOG;
  }

  @Override
  public long remaining() {
    return 0;
  }
}
