package io.tidemark.replica.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKey;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.replica.FailingStore;
import io.tidemark.replica.RecordingFaults;
import io.tidemark.replica.RecordingListener;
import io.tidemark.replica.Replica;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.replica.ratis.Proposal;
import io.tidemark.replica.ratis.TestCluster;
import io.tidemark.replica.snapshot.SnapshotBounds;
import io.tidemark.replica.snapshot.SnapshotSchedule;
import io.tidemark.snapshot.StateHash;
import io.tidemark.store.HybridStore;
import io.tidemark.store.MemoryStore;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that applies a backlog in batches behaves like one that applies each entry singly. */
class ReadAheadTest {

  private static final NamespaceName INVOICES = new NamespaceName("invoices");

  @TempDir Path home;
  private final MasterKey master = MasterKey.generate();
  private final List<LogEntryProto> log = new ArrayList<>();
  private final List<Follower> followers = new ArrayList<>();
  private @Nullable DataKey key;

  @BeforeEach
  void beginLog() {
    append(1, EntryEncoding.encode(Proposal.registration(1)));
    append(new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST));
    append(
        TestCommands.putNamespace(
            INVOICES,
            NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS)),
            Precondition.none()));
  }

  @AfterEach
  void stop() throws IOException {
    for (Follower follower : followers) {
      follower.replica.close();
      follower.storage.close();
    }
  }

  @Test
  void theStateTheRepliesAndTheReportsAreTheSame() throws IOException {
    appendRefsBefore(20);
    append(new ArchiveCommand.Enable("a1"));
    appendRefsBefore(40);
    DataKey next = DataKey.generate(master);
    append(new EncryptionCommand.ChangeKey(0, next.wrapped()));
    appendRefsBefore(43); // These were in flight during the key change.
    key = next;
    appendRefsBefore(80);
    LogPosition skipped = new LogPosition(1, 55);
    skipsOf("single").skip(skipped);
    skipsOf("batched").skip(skipped);
    Follower single = start("single");
    Follower batched = start("batched");

    single.deliver(79, 0);
    batched.deliver(79, 79);

    assertInstanceOf(IdempotentOutcome.RefBound.class, batched.replies.getLast().outcome());
    assertEquals(single.replies, batched.replies);
    assertEquals(single.replica.read(StateHash::of), batched.replica.read(StateHash::of));
    assertEquals(single.listener.applied(), batched.listener.applied());
    assertEquals(single.listener.entries(), batched.listener.entries());
    assertEquals(AppliedEntry.empty(skipped), batched.listener.entries().get(55));
    assertEquals(
        List.of(0, 1, 2, 16, 19, 20, 32, 39, 40, 41, 42, 48, 54, 55, 64, 65),
        batched.visible.stream().distinct().limit(16).toList());
    for (int index = 0; index < log.size(); index++) {
      assertTrue(batched.visible.get(index) >= index, "reported before it was visible: " + index);
    }
  }

  @Test
  void uncommittedEntriesAreNotApplied() throws IOException {
    appendRefsBefore(40);
    Follower follower = start("batched");

    follower.deliver(20, 20);

    assertEquals(20, follower.visibleIndex());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailingEntryIsNamedAndThoseBeforeItAreApplied(boolean decodable) throws IOException {
    appendRefsBefore(10);
    byte[] last = log.getLast().getStateMachineLogEntry().getLogData().toByteArray();
    // The core throws if the term decreases.
    append(0, decodable ? last : Arrays.copyOf(last, last.length / 2));
    appendRefsBefore(40);
    Follower follower = start("batched");

    assertThrows(IllegalStateException.class, () -> follower.deliver(39, 39));

    assertTrue(follower.faults.all().getFirst().detail().startsWith("entry 10 of term 0 "));
    assertEquals(Optional.of(new LogPosition(0, 10)), skipsOf("batched").failed());
    assertEquals(9, follower.visibleIndex());
    assertEquals(10, follower.listener.entries().size());
  }

  @Test
  void anEntryThatFailedBeforeIsNoLongerRecordedOnceItIsApplied() throws IOException {
    appendRefsBefore(40);
    skipsOf("batched").fail(new LogPosition(1, 10));

    start("batched").deliver(39, 39);

    assertEquals(Optional.empty(), skipsOf("batched").failed());
  }

  @Test
  void aFailedStoreHaltsWithoutReportingTheBatch() throws IOException {
    appendRefsBefore(40);
    FailingStore store = new FailingStore(new MemoryStore());
    Follower follower = new Follower("batched", _ -> store);
    follower.deliver(16, 39);
    Path file = Files.createFile(home.resolve("not-a-directory"));
    store.failWith(
        assertThrows(StoreFailedException.class, () -> HybridStore.openEmpty(file, 1 << 20)));

    assertThrows(IllegalStateException.class, () -> follower.deliver(39, 39));

    assertEquals(List.of(Fault.Cause.STORE_FAILED), follower.faults.causes());
    assertTrue(follower.faults.all().getFirst().detail().startsWith("entry 17 of term 1 "));
    assertEquals(16, follower.replica.applied().index());
    assertEquals(Optional.empty(), skipsOf("batched").failed());
  }

  @Test
  void aSnapshotIsReportedOnlyOnceRatisHasDeliveredItsEntries() throws Exception {
    appendRefsBefore(40);
    Follower follower = start("batched");
    follower.deliver(5, 39);

    assertEquals(16, follower.replica.takeSnapshotNow().get(1, TimeUnit.MINUTES).index());
    assertEquals(SnapshotSchedule.NO_SNAPSHOT, follower.replica.snapshot());
    follower.deliver(16, 39);
    assertEquals(16, follower.replica.snapshot());
  }

  /** Every ref is requested twice. */
  private void appendRefsBefore(int endIndex) {
    while (log.size() < endIndex) {
      append(
          new IdempotentCommand.BindRef(
              "order-" + log.size() / 2,
              TestCommands.reserveRange(INVOICES, 1, PeriodLabel.NONE, 1, 1)));
    }
  }

  private void append(Command command) {
    byte[] clear =
        EntryEncoding.encode(
            new Entry(List.of(Proposal.envelope("n1", new IncarnationNumber(1), "", command))));
    append(1, key == null ? clear : EncryptedEntry.encrypt(clear, key));
  }

  private void append(long term, byte[] stored) {
    log.add(
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(log.size())
            .setStateMachineLogEntry(
                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(stored)))
            .build());
  }

  private SkippedEntries skipsOf(String name) throws IOException {
    return SkippedEntries.open(home.resolve(name));
  }

  private Follower start(String name) throws IOException {
    return new Follower(name, StoreFactory.hybrid(64 << 20));
  }

  /** A replica to which the test delivers entries as Ratis does. */
  private final class Follower {
    final RecordingFaults faults = new RecordingFaults();
    final RecordingListener listener = new RecordingListener();
    final List<Reply> replies = new ArrayList<>();

    /** For each reported index, the one that readers saw at that time. */
    final List<Integer> visible = new ArrayList<>();

    final RaftStorage storage;
    final Replica replica;
    private int next;

    Follower(String name, StoreFactory stores) throws IOException {
      storage =
          RaftStorage.newBuilder()
              .setDirectory(home.resolve(name + "-raft").toFile())
              .setOption(RaftStorage.StartupOption.FORMAT)
              .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
              .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
              .build();
      storage.initialize();
      replica =
          new Replica(
              new ReplicaDirectory(home.resolve(name)),
              stores,
              () -> List.of(master),
              new SnapshotBounds(1, Long.MAX_VALUE, 0, 0),
              new FaultLatch(faults),
              listener,
              listener);
      replica.start(TestCluster.GROUP_ID.getUuid().toString(), new RaftFiles(storage, _ -> {}));
      listener.whileAdvanced(_ -> visible.add(visibleIndex()));
      followers.add(this);
    }

    int visibleIndex() {
      return (int) replica.read(View::cluster).applied().index();
    }

    void deliver(int lastIndex, int commitIndex) {
      for (; next <= lastIndex; next++) {
        LogPosition position = new LogPosition(log.get(next).getTerm(), next);
        ByteString stored = log.get(next).getStateMachineLogEntry().getLogData();
        EntryApplier applier = replica.applier();
        applier.applyAhead(position, commitIndex, index -> log.get((int) index));
        replies.addAll(
            applier.apply(position, 0, stored, () -> replica.keys().decode(stored.toByteArray())));
      }
    }
  }
}
