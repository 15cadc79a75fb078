package io.tidemark.node.cluster.exchange;

import static io.tidemark.node.cluster.peer.ReceivedClocks.AGE_MILLIS_MAX;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.ClockReadings;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.ReceivedClocks;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * Sends this node's clock along with Raft's appends, heartbeats and their responses, and keeps the
 * clocks that arrive. An entry can then usually be dated without a round trip.
 *
 * <p>A message may have been delayed for any time, so a reading counts only while it is close to
 * this node's own clock. A reading from the previous minute doesn't count either: a period may have
 * begun since, and a job that starts at midnight expects the new day's numbers. Thread-safe.
 */
public final class HeartbeatClocks {
  /** A protobuf field that Ratis doesn't define. It and earlier versions of Tidemark ignore it. */
  private static final int FIELD = 2_000;

  private record Reading(long millis, long receivedNanos) {}

  private final InstantSource wall;
  private final Ticker ticker;
  private final Map<String, Reading> latest = new ConcurrentHashMap<>();

  public HeartbeatClocks(InstantSource wall, Ticker ticker) {
    this.wall = wall;
    this.ticker = ticker;
  }

  /** Returns the other voters' recent clocks, if they make a majority with this node's own. */
  public Optional<ReceivedClocks> ofMajority(Set<NodeName> voters, NodeName self) {
    long now = wall.millis();
    long minuteStart = now - now % TimeUnit.MINUTES.toMillis(1);
    long oldestNanos = ticker.nanos() - TimeUnit.MILLISECONDS.toNanos(AGE_MILLIS_MAX);
    Map<NodeName, Long> recent = new HashMap<>();
    for (NodeName voter : voters) {
      Reading reading = voter.equals(self) ? null : latest.get(voter.value());
      if (reading != null
          && reading.receivedNanos() - oldestNanos >= 0
          && reading.millis() >= minuteStart
          && Math.abs(reading.millis() - now) <= AGE_MILLIS_MAX) {
        recent.put(voter, reading.millis());
      }
    }
    int agreeing = recent.size() + (voters.contains(self) ? 1 : 0);
    return agreeing > voters.size() / 2
        ? Optional.of(new ReceivedClocks(voters, recent))
        : Optional.empty();
  }

  /** Adds this node's clock to an append or its response. Returns other messages unchanged. */
  @SuppressWarnings("unchecked") // Each case returns the type that it was given.
  <M> M addTo(M message) {
    return switch (message) {
      case AppendEntriesRequestProto request ->
          (M) request.toBuilder().setUnknownFields(ownClock()).build();
      case AppendEntriesReplyProto response ->
          (M) response.toBuilder().setUnknownFields(ownClock()).build();
      default -> message;
    };
  }

  /**
   * Keeps the clock in a message, if it has one. The message must have passed the identity checks.
   */
  void readFrom(Object message) {
    switch (message) {
      case AppendEntriesRequestProto request ->
          keep(request.getServerRequest().getRequestorId(), request.getUnknownFields());
      case AppendEntriesReplyProto response ->
          keep(response.getServerReply().getReplyId(), response.getUnknownFields());
      default -> {}
    }
  }

  private UnknownFieldSet ownClock() {
    return UnknownFieldSet.newBuilder()
        .addField(FIELD, UnknownFieldSet.Field.newBuilder().addFixed64(wall.millis()).build())
        .build();
  }

  private void keep(ByteString sender, UnknownFieldSet fields) {
    List<Long> millis = fields.getField(FIELD).getFixed64List();
    if (millis.size() == 1 && ClockReadings.isValid(millis.getFirst())) {
      latest.put(sender.toStringUtf8(), new Reading(millis.getFirst(), ticker.nanos()));
    }
  }
}
