package io.tidemark.replica;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.replica.ratis.Member;
import io.tidemark.replica.ratis.TestCluster;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Raft group that starts from the state of a backup. */
@Tag("slow")
class RestoredReplicaTest {

  private static final String OLD = "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  private static final String NEW = TestCluster.GROUP_ID.getUuid().toString();
  private static final long TAKEN_MILLIS = 1_800_000_000_000L;
  private static final Restoration RESTORATION =
      new Restoration(
          NEW, 500, 65_536, new Cutoff(TAKEN_MILLIS + 60_000, 1_000), null, NamespaceBounds.NONE);

  @TempDir Path home;

  private Path backup = Path.of("");
  private String checksum = "";

  @BeforeEach
  void backUp() {
    backup = home.resolve("backup");
    NodeName node = new NodeName("n1");
    Command register =
        TestCommands.registerIncarnation(
            "old-process", ClusterSecret.of(new byte[ClusterSecret.BYTES]));
    Envelope envelope =
        new Envelope(
            node, IncarnationNumber.NONE, TAKEN_MILLIS, 1, TenantId.DEFAULT, "", "", 1, register);
    try (MemoryStore store = new MemoryStore()) {
      store.writeOnly(tables -> ReplicatedState.begin(tables, OLD));
      store.writeOnly(tables ->
          ReplicatedState.changeMembers(
              tables, new LogPosition(41, 9_000), Membership.ofVoters(Set.of(node))));
      store.writeOnly(tables ->
          ReplicatedState.apply(tables, new LogPosition(41, 9_001), new Entry(List.of(envelope))));
      checksum = store.read(view -> SnapshotFile.write(view, backup)).checksum();
    }
  }

  private void restore(Path replica) throws IOException {
    RestoredReplica.write(
        SnapshotSource.of(backup),
        checksum,
        RESTORATION,
        replica,
        directory -> new MemoryStore(),
        null);
  }

  @Test
  void itsLogContinuesAcrossRestartsAndASnapshotInstallation() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3).ledBy(1)) {
      for (Member member : cluster.members()) {
        restore(member.replicaDirectory());
      }
      cluster.started();
      cluster.register(0, 5);
      cluster.awaitEqual();
      Member behind = cluster.follower();
      behind.stop();
      long seen = behind.applied().index();
      Member leader = cluster.leader();
      cluster.register(5, 40);
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> {
            cluster.register(50, 1);
            return leader.division().getRaftLog().getStartIndex() > seen + 1;
          });
      behind.start(cluster.group());
      cluster.awaitEqual();
      for (Member member : cluster.members()) {
        member.stop();
      }
      cluster.started();
      cluster.register(100, 5);
      cluster.awaitEqual();

      ClusterRecord record = behind.machine().read(View::cluster);
      assertEquals(2, record.epoch());
      assertEquals(OLD, record.lineage());
      assertEquals(new EpochFloor(500, TAKEN_MILLIS + 121_000, true), record.floor());
      assertEquals(
          Set.of(new NodeName("n1"), new NodeName("n2"), new NodeName("n3")), record.voters());
      assertTrue(record.nextIncarnation() > 65_538 + 50, record::toString);
      for (Member member : cluster.members()) {
        assertEquals(List.of(), member.faults().all());
      }
    }
  }

  @Test
  void everyNodeGetsTheSameBytes() throws IOException {
    restore(home.resolve("one"));
    restore(home.resolve("two"));
    for (String file : List.of("witness", "snapshots/snapshot.0_0")) {
      assertArrayEquals(
          Files.readAllBytes(home.resolve("one").resolve(file)),
          Files.readAllBytes(home.resolve("two").resolve(file)));
    }
  }

  @Test
  void aBackupThatChangedAfterInspectionIsNotRestored() {
    String other = "0".repeat(64);
    assertThrows(
        IOException.class,
        () ->
            RestoredReplica.write(
                SnapshotSource.of(backup),
                other,
                RESTORATION,
                home.resolve("one"),
                directory -> new MemoryStore(),
                null));
  }
}
