package io.tidemark.node.cluster.member;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.files.DurableFiles;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.process.LiveStores;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TestCommands;
import io.tidemark.replica.RaftEvents;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.StateHash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes catch up from snapshots with checkpoints, over real Raft, sockets and stores. */
@Timeout(180)
@Tag("slow")
class CheckpointCatchUpTest {
  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final int BATCH = 100;

  @TempDir Path root;

  private final AtomicLong received = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private final AtomicLong retained = new AtomicLong();
  private final CountDownLatch paused = new CountDownLatch(1);
  private final CountDownLatch resume = new CountDownLatch(1);
  private LocalCluster cluster;
  private int documents;

  /** Pauses the first download after its first chunk of a table. */
  private final RaftEvents events =
      new RaftEvents() {
        @Override
        public void checkpointReceived(int bytes) {
          if (received.addAndGet(bytes) > 20_000 && paused.getCount() > 0) {
            paused.countDown();
            try {
              resume.await();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          }
        }

        @Override
        public void followersCatchingUp(int followers) {
          retained.set(followers);
        }

        @Override
        public void snapshotRefused(RuntimeException reason) {
          refused.incrementAndGet();
        }
      };

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aJoinResumesAfterARestartWhileTheLeaderTakesSnapshots() throws Exception {
    LocalNode leader = form(1);
    fill(leader);
    LocalNode joining = startJoining(leader);
    MemberChange add = adding(joining);
    waiting()
        .until(
            () -> verdict(leader, add) == MemberChange.Verdict.RUNNING && paused.getCount() == 0);
    Path offered = onlyManifest(joining);
    Manifest manifest = Manifest.read(offered.getParent(), Manifest.checksumOf(offered));

    joining.close();
    fill(leader);
    var _ = joining.start();
    waiting().until(() -> verdict(leader, add) == MemberChange.Verdict.DONE);

    assertEquals(manifest.sizeBytes() + manifest.text().length(), received.get());
    assertCaughtUp(leader, joining);
  }

  @Test
  @Tag("release")
  void theJoinOfADeadNodeIsAbortedWhileTheClusterCommits() throws Exception {
    LocalNode leader = form(1);
    fill(leader);
    LocalNode joining = startJoining(leader);
    MemberChange add = adding(joining);
    waiting()
        .until(
            () -> verdict(leader, add) == MemberChange.Verdict.RUNNING && paused.getCount() == 0);

    joining.close();

    await()
        .atMost(Duration.ofSeconds(100))
        .until(() -> {
          commit(leader, leader.entry(new IncarnationCommand.ReportClock()));
          return verdict(leader, add) != MemberChange.Verdict.RUNNING;
        });
    assertEquals(
        Set.of(leader.name), leader.member().read(view -> view.cluster().members().voters()));
  }

  private LocalNode startJoining(LocalNode leader) throws Exception {
    NodeName name = new NodeName("n2");
    Map<NodeName, HostPort> peers = new TreeMap<>(cluster.peers);
    peers.put(name, new HostPort("127.0.0.1", TestPorts.next()));
    LocalNode joining = new LocalNode(name, root.resolve("n2"), peers, leader.member().clusterId());
    cluster.nodes.add(configure(joining));
    var _ = joining.start();
    return joining;
  }

  private static MemberChange adding(LocalNode node) {
    return new MemberChange(
        MemberChange.Action.ADD, node.name, node.config.raft(), null, MemberChange.ANY_INDEX);
  }

  private static MemberChange.Verdict verdict(LocalNode leader, MemberChange change) {
    return leader.member().roster().change(change, 200).join().verdict();
  }

  @Test
  void aVoterBehindThePurgedLogKeepsItsLeaderWhileItDownloads() throws Exception {
    LocalNode leader = form(3);
    LocalNode behind =
        cluster.nodes.stream().filter(node -> node != leader).findFirst().orElseThrow();
    behind.close();
    fill(leader);
    behind.start().get();
    paused.await();
    long term = leader.member().raftState().term();

    fill(leader);
    assertEquals(leader.name, behind.member().leader());
    resume.countDown();

    assertCaughtUp(leader, behind);
    assertEquals(term, behind.member().raftState().term());
  }

  private void assertCaughtUp(LocalNode leader, LocalNode follower) throws Exception {
    waiting()
        .until(() ->
            follower.isRunning()
                && follower
                    .member()
                    .read(StateHash::of)
                    .equals(leader.member().read(StateHash::of)));
    assertEquals(
        documents, follower.member().<Long>read(view -> view.table(RefRecord.TABLE).rows()));
    waiting().until(() -> retained.get() == 0);
    assertEquals(0, refused.get());
    cluster.nodes.forEach(node -> assertEquals(List.of(), List.copyOf(node.faults)));
  }

  private LocalNode form(int size) throws Exception {
    cluster = new LocalCluster(root, size);
    cluster.nodes.forEach(this::configure);
    cluster.startAll();
    LocalNode leader = cluster.leader();
    assertEquals(
        FeatureLevel.LATEST, leader.member().<Integer>read(view -> view.cluster().featureLevel()));
    commit(
        leader,
        leader.entry(
            TestCommands.putNamespace(
                INVOICES,
                NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS)),
                Precondition.none())));
    return leader;
  }

  /** Uses the real stores, and limits under which a few entries cause snapshots and purges. */
  private LocalNode configure(LocalNode node) {
    NodeLimits limits =
        new NodeLimits(
            Map.of(
                Limit.ELECTION_MILLIS_MIN,
                2_000L,
                Limit.ELECTION_MILLIS_MAX,
                3_000L,
                Limit.SNAPSHOT_ENTRIES,
                5L,
                Limit.LOG_KEPT_ENTRIES,
                0L,
                Limit.LOG_SEGMENT_BYTES,
                8L << 10));
    node.config = NodeConfigs.with(node.config, "limits", limits);
    node.stores = new LiveStores(1 << 28);
    node.events = events;
    return node;
  }

  /** Issues documents until the leader has replaced its snapshot three times. */
  private void fill(LocalNode leader) throws Exception {
    long generation =
        leader
            .member()
            .read(view ->
                view.table(NamespaceRecord.TABLE)
                    .get(new NamespaceKey(TenantId.DEFAULT, INVOICES))
                    .generation());
    LineCommand.ReserveRange one =
        new LineCommand.ReserveRange(
            INVOICES,
            generation,
            PeriodLabel.NONE,
            1,
            1,
            TimeWindow.EMPTY,
            false,
            DocumentDetails.NONE);
    Set<LogPosition> snapshots = new HashSet<>();
    for (int entries = 0; entries < 10 || snapshots.size() < 4; entries++) {
      List<Envelope> batch = new ArrayList<>();
      for (int i = 0; i < BATCH; i++) {
        batch.addAll(
            leader.entry(new IdempotentCommand.BindRef("order-" + documents++, one)).envelopes());
      }
      commit(leader, new Entry(batch));
      snapshots.add(leader.member().latestSnapshot());
    }
  }

  private static void commit(LocalNode leader, Entry entry) throws Exception {
    Submission submission = leader.member().submit(entry, 30_000).get();
    assertTrue(submission instanceof Submission.Committed, submission::toString);
  }

  private static Path onlyManifest(LocalNode node) throws IOException {
    Path checkpoints = node.config.dataDir().resolve("replica").resolve(Manifest.DIRECTORY);
    List<Path> manifests =
        DurableFiles.list(checkpoints).stream()
            .filter(file -> file.toString().endsWith(".manifest"))
            .toList();
    assertEquals(1, manifests.size());
    return manifests.getFirst();
  }

  private static ConditionFactory waiting() {
    return await().atMost(LocalCluster.WAIT_MAX);
  }
}
