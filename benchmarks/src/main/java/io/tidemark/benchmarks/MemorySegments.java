package io.tidemark.benchmarks;

import java.util.concurrent.atomic.AtomicLong;
import me.ahoo.cosid.segment.AbstractIdSegmentDistributor;

/** Gives CosId its segments from memory, so that only its own path is measured. */
public final class MemorySegments extends AbstractIdSegmentDistributor {
  private final AtomicLong max = new AtomicLong();

  public MemorySegments() {
    super("benchmark", "sequence", DEFAULT_STEP);
  }

  @Override
  protected long doNextMaxId(long step) {
    return max.addAndGet(step);
  }
}
