package io.tidemark.node.issue.window;

import io.tidemark.core.namespace.Kind;
import io.tidemark.layout.DecimalText;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Issues snowflakes of one layout, using the process's worker number for the layout's class. */
public final class SnowflakeGenerator implements IdGenerator {

  private final Kind kind;
  private final SnowflakeLayout layout;
  private final WorkerLine line;
  private final IssuingContext context;
  private final long endMillis;

  public SnowflakeGenerator(
      Kind kind, SnowflakeLayout layout, WorkerLine line, IssuingContext context) {
    this.kind = kind;
    this.layout = layout;
    this.line = line;
    this.context = context;
    this.endMillis = layout.exhaustion().toEpochMilli();
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(int count, IdText text) {
    WorkerLine.Block block = line.take(layout, count);
    if (block == null) {
      return null;
    }
    if (block.isEnd()) {
      return Result.failure(ReservationResult.ended(endMillis));
    }
    for (long stamp = block.first(); stamp < block.first() + count; stamp++) {
      long tick = block.tickOf(stamp, layout);
      int sequence = block.counter().counterOf(stamp);
      long id = layout.encode(tick, block.worker(), sequence);
      int at = text.open(DecimalText.LENGTH_MAX);
      text.close(DecimalText.write(id, text.array(), at));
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
