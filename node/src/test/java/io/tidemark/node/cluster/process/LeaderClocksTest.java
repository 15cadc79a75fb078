package io.tidemark.node.cluster.process;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.command.Entry;
import io.tidemark.core.value.NodeName;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.cluster.peer.ReceivedClocks;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Counts the exchanges before an entry of n5, a quiet follower of five voters, is appended. */
final class LeaderClocksTest {

  private static final long NOW = TestingClock.START_MILLIS;
  private static final Set<NodeName> VOTERS = Set.of(node(1), node(2), node(3), node(4), node(5));

  private final TestingTicker ticker = new TestingTicker();
  private final TestingClock wall = new TestingClock();
  private final CompletableFuture<Long> requestedClock = new CompletableFuture<>();
  private final List<byte[]> appended = new ArrayList<>();
  private int clockRounds;
  private boolean upgraded = true;
  private Optional<ReceivedClocks> heartbeats =
      Optional.of(new ReceivedClocks(VOTERS, Map.of(node(2), NOW - 2, node(3), NOW - 3)));
  private final LeaderClocks leader =
      new LeaderClocks(
          node(1),
          new VoterClocks(node(1), _ -> requestClocks(), () -> heartbeats, wall, ticker),
          (entry, _) -> append(entry),
          wall,
          ticker);
  private final ClockCarryingLog follower =
      new ClockCarryingLog(
          new Route(),
          new VoterClocks(node(5), _ -> requestClocks(), Optional::empty, wall, ticker),
          new ClockJumps(wall, ticker),
          ticker);

  @Test
  void anEntryWaitsForNoRequestedClock() {
    var _ = follower.submit(new Entry(List.of()), 1_000);
    assertEquals(Map.of(node(1), NOW, node(2), NOW - 2, node(3), NOW - 3), carried());
    assertEquals(1, clockRounds, "the follower's, in the background");
  }

  @Test
  void aLeaderWithoutRecentReadingsRequestsThem() {
    heartbeats = Optional.empty();
    requestedClock.complete(NOW + 1);
    var _ = leader.submit(EntryEncoding.encode(new Entry(List.of())), 1_000);
    assertEquals(NOW + 1, carried().get(node(2)));
    assertEquals(1, clockRounds);
  }

  @Test
  void duringAnUpgradeTheFollowerWaitsForItsOwnReadings() {
    upgraded = false;
    var _ = follower.submit(new Entry(List.of()), 1_000);
    requestedClock.complete(NOW + 1);
    assertEquals(Set.of(NOW + 1), Set.copyOf(carried().values()));
  }

  @Test
  void anEntryThatTheLeaderCannotReadIsPassedOnUnchanged() {
    byte[] entry = {1, 2, 3};
    var _ = leader.submit(entry, 1_000);
    assertArrayEquals(entry, appended.getFirst());
  }

  private Map<NodeName, Long> carried() {
    assertEquals(1, appended.size());
    return EntryEncoding.decode(appended.getFirst()).clockMillis();
  }

  private Map<NodeName, CompletableFuture<Long>> requestClocks() {
    clockRounds++;
    Map<NodeName, CompletableFuture<Long>> responses = new HashMap<>();
    VOTERS.forEach(voter -> responses.put(voter, requestedClock));
    return responses;
  }

  private CompletableFuture<Submission> append(byte[] entry) {
    appended.add(entry);
    return new CompletableFuture<>();
  }

  private static NodeName node(int number) {
    return new NodeName("n" + number);
  }

  private final class Route implements ReplicatedLog {
    @Override
    public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
      return append(EntryEncoding.encode(entry));
    }

    @Override
    public Optional<CompletableFuture<Submission>> submitWithLeaderClocks(
        Entry entry, long timeoutMillis) {
      return upgraded
          ? Optional.of(leader.submit(EntryEncoding.encode(entry), timeoutMillis))
          : Optional.empty();
    }

    @Override
    public CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
      throw new AssertionError("an entry needs no read");
    }

    @Override
    public NodeName leader() {
      return node(1);
    }

    @Override
    public long leaderlessSinceNanos() {
      return Long.MAX_VALUE;
    }
  }
}
