package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Entry;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.replica.apply.AppliedListener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftClientReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Replication among three members. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicationTest {

  @TempDir static Path home;
  static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster(home, 3).ledBy(1);
    for (Member member : cluster.members()) {
      member.startWithoutSnapshots(cluster.group());
    }
    cluster.register(0, 30);
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
  }

  @Test
  @Order(1) // Before other tests add registrations.
  void everyMemberHasTheSameStateAtTheSamePosition() {
    cluster.awaitEqual();
    assertEquals(Set.of(31L), each(Member::nextIncarnation));
    assertEquals(Set.of(Set.of(node("n1"), node("n2"), node("n3"))), each(Member::voters));
  }

  @Test
  void everyMemberReportsTheSameEntriesInLogOrder() {
    cluster.awaitEqual();
    Set<List<LogPosition>> reported = each(member -> member.listener().applied().subList(0, 30));
    assertEquals(1, reported.size());
    List<Long> indexes = reported.iterator().next().stream().map(LogPosition::index).toList();
    assertEquals(indexes.stream().sorted().toList(), indexes);
  }

  @Test
  void everyMemberKnowsTheLeader() {
    Member leader = cluster.leader();
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> each(m -> m.listener().leaders().getLast()).equals(Set.of(leader.name())));
  }

  @Test
  void aReadThroughAnyMemberSeesWhatWasWrittenBefore() throws Exception {
    for (int i = 0; i < 10; i++) {
      cluster.register(10_000 + i, 1);
      long written = cluster.leader().applied().index();
      for (Member member : cluster.members()) {
        RaftClientReply reply = cluster.read(member);
        assertTrue(PositionMessage.decode(reply.getMessage()).index() >= written);
        assertTrue(member.state().index() >= written);
      }
    }
  }

  @Test
  void aReplayInBatchesKeepsTheMarkAndReportsEveryEntry(@TempDir Path other) throws Exception {
    try (TestCluster own = new TestCluster(other, 1).ledBy(1)) {
      Member member = own.only();
      member.startWithoutSnapshots(own.group());
      Reservations reservations = Reservations.begin(own);
      for (int i = 0; i < 3 * AppliedListener.EXACT_INTERVAL; i++) {
        reservations.make(1);
      }
      List<AppliedEntry> reported = member.listener().entries();

      member.stop();
      member.startWithoutSnapshots(own.group());
      reservations.make(1);

      List<AppliedEntry> all = member.listener().entries();
      int replayed = all.lastIndexOf(reported.getFirst());
      assertEquals(reported, all.subList(replayed, replayed + reported.size()));
    }
  }

  @Test
  void aFollowerCatchesUpWithMoreEntriesThanOneRequestHolds(@TempDir Path other) throws Exception {
    try (TestCluster own = new TestCluster(other, 3).ledBy(1)) {
      own.member(1).startWithoutSnapshots(own.group());
      own.member(2).startWithoutSnapshots(own.group());
      own.register(0, 1);
      Member leader = own.leader();
      Entry report =
          new Entry(
              List.of(
                  Proposal.envelope(
                      "n1", new IncarnationNumber(1), "", new IncarnationCommand.ReportClock())));
      for (int i = 0; i < 2 * RaftSettings.APPEND_ENTRIES_MAX; i++) {
        var _ = own.submitTo(leader, report);
      }
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> leader.applied().index() > 2L * RaftSettings.APPEND_ENTRIES_MAX);

      Member behind = own.member(3);
      behind.start(own.group());
      own.awaitEqual();

      assertEquals(List.of(), behind.faults().all());
    }
  }

  @Test
  void commitsContinueWhicheverFollowerStops(@TempDir Path other) throws Exception {
    try (TestCluster own = new TestCluster(other, 3).ledBy(1).started()) {
      int registered = 0;
      List<Member> followers = new ArrayList<>(own.members());
      followers.remove(own.leader());
      for (Member follower : followers) {
        registerWithoutPause(own, registered, 20);
        follower.stop();
        registerWithoutPause(own, registered + 20, 20);
        follower.start(own.group());
        registered += 40;
        own.awaitEqual();

        assertEquals(registered + 1, follower.nextIncarnation());
      }
    }
  }

  /**
   * Proposes fast enough that one follower isn't needed for the quorum. Retrying a registration is
   * idempotent.
   */
  private static void registerWithoutPause(TestCluster cluster, int first, int count)
      throws Exception {
    Member leader = cluster.leader();
    for (int i = first; i < first + count; i++) {
      int refusals = 0;
      while (!cluster
          .submitTo(leader, Proposal.registration(i))
          .get(1, TimeUnit.MINUTES)
          .isSuccess()) {
        assertTrue(++refusals < 1_000, "no leader accepts the entry");
        leader = cluster.leader();
      }
    }
  }

  private static NodeName node(String name) {
    return new NodeName(name);
  }

  private static <T> Set<T> each(Function<Member, T> what) {
    return cluster.members().stream().map(what).collect(Collectors.toSet());
  }
}
