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
    return streamTo(node, address).send(term, group).thenApply(CounterFrames.Response::term);
  }

  /**
   * Asks the leader for a read index. The response has no term if the leader was silent.
   *
   * @param term what this member has read after the read began
   * @param unary is sent as well if the leader runs 1.4.0; only that can fail
   */
  public CompletableFuture<ReadIndex.Response> readIndex(
      NodeName leader, HostPort address, long term, ReadIndex.Request unary) {
    return streamTo(leader, address)
        .send(term, List.of())
        .thenCompose(response -> {
          Long index = response.readIndex();
          return index != null
              ? CompletableFuture.completedFuture(new ReadIndex.Response(index, response.term()))
              : client.call(leader, address, PeerRpc.READ_INDEX, unary, unary.timeoutMillis());
        });
  }

  private CounterStream streamTo(NodeName node, HostPort address) {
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
    return stream;
  }

  /**
   * Gives up on peers that are too slow. Call it at short intervals.
   *
   * @param destination where requests and reads go now; any that wait for another peer are declined
   */
  public void poll(@Nullable NodeName destination) {
    streams.forEach((peer, stream) -> stream.poll(peer.name().equals(destination)));
    streams.values().removeIf(CounterStream::isReplaceable);
  }
}
