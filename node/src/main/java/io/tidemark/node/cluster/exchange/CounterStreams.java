package io.tidemark.node.cluster.exchange;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.log.counter.CounterCall;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A node's {@link CounterStream} to each peer, opened on demand. Thread-safe; never blocks. */
public final class CounterStreams {

  private final ExchangeClient client;
  private final Ticker ticker;
  private final Map<Peer, CounterStream> streams = new ConcurrentHashMap<>();

  private record Peer(NodeName name, HostPort address) {}

  public CounterStreams(ExchangeClient client, Ticker ticker) {
    this.client = client;
    this.ticker = ticker;
  }

  /**
   * Sends a group once. Calls that get no result in time are declined.
   *
   * @param term this member's term, or {@link CounterFrames#NO_TERM}
   * @return completes with the peer's term at its first response, or with {@link
   *     CounterFrames#NO_TERM} if there is none
   */
  public CompletableFuture<Long> send(
      NodeName node, HostPort address, long term, List<CounterCall> group) {
    Peer peer = new Peer(node, address);
    CounterStream stream = streams.get(peer);
    if (stream == null || stream.isReplaceable()) {
      stream =
          streams.compute(
              peer,
              (_, known) ->
                  known == null || known.isReplaceable()
                      ? client.openCounterStream(node, address, ticker)
                      : known);
    }
    return stream.send(term, group);
  }

  /**
   * Gives up on peers that are too slow. Call it at short intervals.
   *
   * @param destination where groups of requests go now; any that wait for another peer are declined
   */
  public void poll(@Nullable NodeName destination) {
    streams.forEach((peer, stream) -> stream.poll(peer.name().equals(destination)));
    streams.values().removeIf(CounterStream::isReplaceable);
  }
}
