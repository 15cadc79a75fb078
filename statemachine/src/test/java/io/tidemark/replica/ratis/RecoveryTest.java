package io.tidemark.replica.ratis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.RecordingListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts a member on a damaged or modified directory. */
@Tag("slow")
class RecoveryTest {

  private static final int REGISTERED = 60;

  /** This many entries trigger one snapshot, and twice as many trigger two. */
  private static final int PAST_A_SNAPSHOT = 22;

  @TempDir static Path kept;
  static long keptIndex;
  static LogPosition keptSnapshot;

  @TempDir Path home;

  /** A directory with two snapshots, a log that was purged, and entries after the snapshot. */
  @BeforeAll
  static void runTwice() throws Exception {
    try (TestCluster cluster = new TestCluster(kept, 1).ledBy(1).started()) {
      Member member = cluster.only();
      registerPastASnapshot(cluster, 0);
      registerPastASnapshot(cluster, PAST_A_SNAPSHOT);
      cluster.register(2 * PAST_A_SNAPSHOT, REGISTERED - 2 * PAST_A_SNAPSHOT - 5);
      long older = member.listener().snapshots().getFirst();
      await("the purge")
          .atMost(TestCluster.PATIENCE)
          .until(() -> member.division().getRaftLog().getStartIndex() > older + 1);
      member.stop();
      member.startWithoutSnapshots(cluster.group());
      cluster.register(REGISTERED - 5, 5);
      keptSnapshot = member.machine().latestSnapshot();
      keptIndex = member.applied().index();
    }
    assertEquals(2, snapshotsOf(kept.resolve("n1")).size());
  }

  private static void registerPastASnapshot(TestCluster cluster, int first) throws Exception {
    RecordingListener listener = cluster.only().listener();
    int taken = listener.snapshots().size();
    cluster.register(first, PAST_A_SNAPSHOT);
    await().atMost(TestCluster.PATIENCE).until(() -> listener.snapshots().size() > taken);
  }

  /** A change to the directory of a stopped member. */
  @FunctionalInterface
  interface Damage {
    void to(Path member) throws IOException;
  }

  static Stream<Arguments> harmless() {
    return Stream.of(
        damage("the live store is gone", m -> DurableFiles.deleteTree(live(m))),
        damage(
            "an installation was interrupted between its renames",
            m -> Files.move(snapshots(m), snapshots(m).resolveSibling("snapshots.tmp20261122"))),
        damage(
            "every leftover of an interrupted run",
            m -> {
              write(live(m).resolve("1/data.mdb"), "torn");
              write(incoming(m).resolve("snapshot-1/snapshot.9_998"), "half of it");
              write(incoming(m).resolve("snapshot-2/snapshot.9_999"), "whole, says its sender");
              write(incoming(m).resolve("snapshot-2/snapshot.9_999.md5"), "...");
              write(m.resolve("replica/snapshots.tmp20261122/snapshot.1_3"), "old");
              write(m.resolve("replica/outgoing/snapshot"), "half of it");
              write(m.resolve("replica/witness.tmp"), "half of it");
              write(snapshots(m).resolve("snapshot.1_1.md5"), "brought by an installation");
              write(current(m).resolve("raft-meta.tmp"), "term=");
              flipByte(snapshotsOf(m).getFirst());
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("harmless")
  void startupSucceedsAfter(String what, Damage damage) throws Exception {
    try (TestCluster cluster = afterDamage(damage)) {
      Member member = cluster.only();
      member.start(cluster.group());
      cluster.register(REGISTERED, 1);
      assertEquals(REGISTERED + 2, member.nextIncarnation());
      assertEquals(List.of(), member.faults().all());
    }
  }

  static Stream<Arguments> fatal() {
    return Stream.of(
        refused(
            "the newest snapshot has a flipped bit",
            "snapshot",
            m -> flipByte(snapshotsOf(m).getLast())),
        refused(
            "the newest snapshot is gone",
            "the newest snapshot ends at",
            m -> Files.delete(snapshotsOf(m).getLast())),
        refused(
            "all snapshots are gone",
            "there is no snapshot of what came before",
            m -> DurableFiles.deleteTree(snapshots(m))),
        refused(
            "a snapshot has the wrong name",
            "its name and this node say",
            m ->
                Files.move(
                    snapshotsOf(m).getLast(),
                    snapshots(m).resolve("snapshot.1_" + (keptSnapshot.index() + 1)))),
        refused(
            "the log conflicts with the snapshot",
            "but term 9 in the snapshot",
            m ->
                Files.move(
                    snapshotsOf(m).getLast(),
                    snapshots(m).resolve("snapshot.9_" + (keptSnapshot.index() + 1)))),
        refused("the log is gone", "the log does not hold it", RecoveryTest::deleteLog),
        refused(
            "the end of the log is gone",
            "the log does not hold it",
            m -> Files.delete(segmentsOf(m).getLast())),
        refused(
            "log and snapshots are gone",
            "a snapshot up to index",
            m -> {
              deleteLog(m);
              DurableFiles.deleteTree(snapshots(m));
            }),
        refused(
            "Ratis' directory is gone",
            "raft-meta is at term 0",
            m -> DurableFiles.deleteTree(m.resolve("raft"))),
        refused(
            "the term went back",
            "raft-meta is at term 0",
            m -> write(current(m).resolve("raft-meta"), "term=0\nvotedFor=\n")),
        refused(
            "the configuration is gone",
            "raft-meta.conf is gone",
            m -> Files.delete(current(m).resolve("raft-meta.conf"))),
        refused(
            "the configuration is garbage",
            "raft-meta.conf is damaged",
            m -> write(current(m).resolve("raft-meta.conf"), "garbage")),
        refused(
            "a member has an unknown role",
            "raft-meta.conf is damaged",
            m -> {
              Path file = current(m).resolve("raft-meta.conf");
              LogEntryProto.Builder entry =
                  LogEntryProto.parseFrom(Files.readAllBytes(file)).toBuilder();
              entry.getConfigurationEntryBuilder().getPeersBuilder(0).setStartupRoleValue(99);
              Files.write(file, entry.build().toByteArray());
            }),
        refused(
            "the durability marker is gone",
            "the durability marker (witness file) is missing",
            m -> Files.delete(marker(m))),
        refused(
            "the durability marker is torn",
            "not a durability marker",
            m -> write(marker(m), "tidemark wit")),
        refused(
            "the durability marker has a flipped bit",
            "not a durability marker",
            m -> flipByte(marker(m))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("fatal")
  void startupIsRefusedAfter(String what, String detail, Damage damage) throws Exception {
    try (TestCluster cluster = afterDamage(damage)) {
      Member member = cluster.only();
      assertThrows(Exception.class, () -> member.start(cluster.group()));
      Fault fault = member.faults().all().getFirst();
      assertEquals(Fault.Cause.SNAPSHOT_BROKEN, fault.cause());
      assertTrue(fault.detail().contains(detail), fault.detail());
      assertEquals(List.of(), member.listener().applied());
    }
  }

  @Test
  void startupIsRefusedInTheDirectoryOfAnotherCluster() throws Exception {
    try (TestCluster cluster = afterDamage(member -> {})) {
      Member member = cluster.only();
      RaftGroup other =
          RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(1, 2)), cluster.group().getPeers());
      assertThrows(CompletionException.class, () -> member.start(other));
      String detail = member.faults().all().getFirst().detail();
      // Ratis opens the old group and the new one, in any order.
      assertTrue(detail.contains(TestCluster.GROUP_ID.getUuid().toString()), detail);
      assertTrue(detail.contains("an empty one"), detail);
    }
  }

  @Test
  void startupLoadsTheNewestSnapshotAndReplaysTheLogAfterIt() throws Exception {
    try (TestCluster cluster = afterDamage(member -> {})) {
      Member member = cluster.only();
      member.start(cluster.group());
      cluster.leader();
      await().atMost(TestCluster.PATIENCE).until(() -> member.applied().index() > keptIndex);
      List<LogPosition> loaded =
          member.listener().replaced().stream().map(ClusterRecord::applied).toList();
      assertEquals(List.of(keptSnapshot), loaded);
      assertEquals(keptSnapshot.index() + 1, member.listener().applied().getFirst().index());
      assertEquals(REGISTERED + 1, member.nextIncarnation());
    }
  }

  private TestCluster afterDamage(Damage damage) throws IOException {
    try (Stream<Path> files = Files.walk(kept)) {
      for (Path file : files.toList()) {
        Path copy = home.resolve(kept.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else {
          Files.copy(file, copy);
        }
      }
    }
    damage.to(home.resolve("n1"));
    return new TestCluster(home, 1).ledBy(1);
  }

  private static Arguments damage(String what, Damage damage) {
    return Arguments.of(what, damage);
  }

  private static Arguments refused(String what, String detail, Damage damage) {
    return Arguments.of(what, detail, damage);
  }

  private static Path snapshots(Path member) {
    return member.resolve("replica/snapshots");
  }

  private static Path incoming(Path member) {
    return member.resolve("replica/incoming");
  }

  private static Path live(Path member) {
    return member.resolve("replica/live");
  }

  private static Path marker(Path member) {
    return member.resolve("replica/witness");
  }

  private static Path current(Path member) {
    return member.resolve("raft/" + TestCluster.GROUP_ID.getUuid() + "/current");
  }

  private static List<Path> snapshotsOf(Path member) throws IOException {
    return DurableFiles.list(snapshots(member));
  }

  private static List<Path> segmentsOf(Path member) throws IOException {
    return DurableFiles.list(current(member)).stream()
        .filter(path -> path.getFileName().toString().startsWith("log_"))
        .toList();
  }

  private static void deleteLog(Path member) throws IOException {
    for (Path segment : segmentsOf(member)) {
      Files.delete(segment);
    }
  }

  private static void write(Path file, String content) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }

  private static void flipByte(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }
}
