package io.tidemark.node.cluster.process;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Entry;
import io.tidemark.core.value.NodeName;
import io.tidemark.encoding.EncodingException;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.log.Submission;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Adds the voters' clocks to the entry of a follower that has no recent readings. The leader has
 * them from the responses to its heartbeats. Thread-safe; never blocks.
 */
public final class LeaderClocks {

  private final NodeName self;
  private final VoterClocks clocks;
  private final BiFunction<byte[], Long, CompletableFuture<Submission>> log;
  private final InstantSource wall;
  private final Ticker ticker;

  /**
   * Wraps the leader's log.
   *
   * @param log submits an encoded entry, given a timeout in milliseconds
   */
  public LeaderClocks(
      NodeName self,
      VoterClocks clocks,
      BiFunction<byte[], Long, CompletableFuture<Submission>> log,
      InstantSource wall,
      Ticker ticker) {
    this.self = self;
    this.clocks = clocks;
    this.log = log;
    this.wall = wall;
    this.ticker = ticker;
  }

  /** Submits an encoded entry with recent clocks. */
  public CompletableFuture<Submission> submit(byte[] entry, long timeoutMillis) {
    long begun = ticker.nanos();
    return clocks
        .recent()
        .thenCompose(_ -> {
          long leftMillis = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - begun);
          return log.apply(withClocks(entry), Math.max(leftMillis, timeoutMillis / 2));
        });
  }

  /** Leaves an entry unchanged if this version can't reproduce it, or if the clocks don't fit. */
  private byte[] withClocks(byte[] encoded) {
    try {
      Entry entry = EntryEncoding.decode(encoded);
      if (!Arrays.equals(encoded, EntryEncoding.encode(entry))) {
        return encoded;
      }
      Map<NodeName, Long> readings = new HashMap<>(entry.clockMillis());
      readings.putAll(clocks.readings());
      readings.put(self, wall.millis());
      return EntryEncoding.encode(new Entry(entry.envelopes(), readings, entry.leadMillis()));
    } catch (EncodingException | IllegalArgumentException e) {
      return encoded;
    }
  }
}
