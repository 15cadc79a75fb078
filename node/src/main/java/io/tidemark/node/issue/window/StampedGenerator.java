package io.tidemark.node.issue.window;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.layout.StampCounter;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Issues the kinds that are stamped on the process's time line. */
public final class StampedGenerator implements IdGenerator {

  private final Kind kind;
  private final TimeLine line;
  private final TimeLine.Stamps stamps;
  private final StampPrinter printer;
  private final IssuingContext context;
  private final long endMillis;

  public StampedGenerator(Kind kind, Form form, TimeLine line, IssuingContext context) {
    this.kind = kind;
    this.line = line;
    this.stamps = kind == Kind.OBJECTID ? line.seconds() : line.millis();
    this.printer = StampPrinter.of(kind, form, context);
    this.context = context;
    this.endMillis = NamespaceRule.of(kind, form).exhaustionMillis().orElse(Long.MAX_VALUE);
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(int count, IdText text) {
    long first = stamps.take(count, endMillis);
    if (first < 0) {
      return first == TimeLine.KIND_ENDED
          ? Result.failure(ReservationResult.ended(endMillis))
          : null;
    }
    StampCounter counter = stamps.counter();
    for (long stamp = first; stamp < first + count; stamp++) {
      printer.print(counter.tickOf(stamp), counter.counterOf(stamp), text);
    }
    context.metrics().issued(kind, count);
    return text.success();
  }

  @Override
  public Result<List<String>> issue(int count, long deadlineNanos) {
    return line.replenishment().await(() -> tryIssue(count), () -> true, deadlineNanos);
  }

  @Override
  public long endMillis() {
    return endMillis;
  }
}
