package io.tidemark.node.issue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Issues IDs for a namespace only while its rule is confirmed. It wraps the generators of kinds
 * that hold nothing specific to the namespace.
 */
final class ConfirmedGenerator implements IdGenerator {

  private final IdGenerator generator;
  private final IssuingContext context;
  private volatile boolean dropped;

  ConfirmedGenerator(IdGenerator generator, IssuingContext context) {
    this.generator = generator;
    this.context = context;
  }

  @Override
  public Kind kind() {
    return generator.kind();
  }

  @Override
  public @Nullable Result<IdText> tryIssue(int count, IdText text) {
    return context.confirmation().isLive(context.ticker().nanos()) && !dropped
        ? generator.tryIssue(count, text)
        : null;
  }

  @Override
  public Result<List<String>> issue(int count, long deadlineNanos) {
    Problem unconfirmed = context.confirmation().await(deadlineNanos);
    if (unconfirmed == null && dropped) {
      unconfirmed =
          ReservationResult
              .dropped(); // Dropped by a change that the read applied, or concurrently.
    }
    return unconfirmed == null
        ? generator.issue(count, deadlineNanos)
        : Result.failure(unconfirmed);
  }

  @Override
  public void drop() {
    dropped = true;
  }

  @Override
  public boolean isDropped() {
    return dropped;
  }

  @Override
  public Wait waitsFor() {
    return generator.waitsFor();
  }

  @Override
  public long endMillis() {
    return generator.endMillis();
  }
}
