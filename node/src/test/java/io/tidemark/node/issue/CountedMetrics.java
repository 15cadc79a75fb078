package io.tidemark.node.issue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.issue.support.IssuingMetrics;
import io.tidemark.node.log.counter.CounterReason;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Metrics that a test can read. */
public final class CountedMetrics implements IssuingMetrics {

  public final AtomicLong issued = new AtomicLong();
  final AtomicLong granted = new AtomicLong();
  final AtomicLong failed = new AtomicLong();
  public final AtomicLong clockRefusals = new AtomicLong();
  public final AtomicLong bufferMisses = new AtomicLong();
  final AtomicLong waits = new AtomicLong();
  public final Map<CounterReason, Integer> counterRequests = new ConcurrentHashMap<>();
  public final Map<SkipCause, Long> skips = new ConcurrentHashMap<>();

  @Override
  public void counterServed(CounterReason reason, int requests) {
    counterRequests.merge(reason, requests, Integer::sum);
  }

  @Override
  public void skipped(SkipCause cause, long values) {
    skips.merge(cause, values, Long::sum);
  }

  @Override
  public void issued(Kind kind, int count) {
    issued.addAndGet(count);
  }

  @Override
  public void replenished(Kind kind, long nanos, boolean committed) {
    (committed ? granted : failed).incrementAndGet();
  }

  @Override
  public void missedBuffer(Kind kind) {
    bufferMisses.incrementAndGet();
  }

  @Override
  public void clockRefused(Kind kind) {
    clockRefusals.incrementAndGet();
  }

  @Override
  public void waited(Kind kind, long nanos) {
    waits.incrementAndGet();
  }
}
