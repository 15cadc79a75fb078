package io.tidemark.node.cluster.process;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.node.log.LogWriter;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.Submission;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Adds the voters' clocks and the lead of this node's clock to every entry, so that replicated time
 * is current when the entry is applied. Without recent readings, it leaves that to the leader if it
 * can, and otherwise waits. It requests readings in both cases, so that the leader need not rewrite
 * every entry of a busy node.
 */
public final class ClockCarryingLog implements LogWriter {

  private final ReplicatedLog log;
  private final VoterClocks clocks;
  private final ClockJumps jumps;
  private final Ticker ticker;

  /** Wraps the log that receives the entries. */
  public ClockCarryingLog(ReplicatedLog log, VoterClocks clocks, ClockJumps jumps, Ticker ticker) {
    this.log = log;
    this.clocks = clocks;
    this.jumps = jumps;
    this.ticker = ticker;
  }

  @Override
  public boolean holdsReplies() {
    return log.holdsReplies();
  }

  @Override
  public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
    if (log.leader() == null) {
      return withClocks(entry, timeoutMillis); // It will be refused, so don't delay it.
    }
    CompletableFuture<Void> recent = clocks.recent();
    if (recent.isDone()) {
      return withClocks(entry, timeoutMillis);
    }
    return log.submitWithLeaderClocks(timed(entry), timeoutMillis)
        .orElseGet(() -> submitAfter(recent, entry, timeoutMillis));
  }

  private CompletableFuture<Submission> submitAfter(
      CompletableFuture<Void> recent, Entry entry, long timeoutMillis) {
    long begun = ticker.nanos();
    return recent.thenCompose(_ -> {
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - begun);
      return withClocks(entry, Math.max(timeoutMillis - waitedMillis, timeoutMillis / 2));
    });
  }

  private CompletableFuture<Submission> withClocks(Entry entry, long timeoutMillis) {
    return log.submit(timed(entry), timeoutMillis);
  }

  private Entry timed(Entry entry) {
    List<Envelope> envelopes = entry.envelopes();
    long leadMillis =
        envelopes.isEmpty() ? 0 : jumps.leadMillis(envelopes.getFirst().clockMillis());
    return new Entry(envelopes, clocks.readings(), leadMillis);
  }
}
