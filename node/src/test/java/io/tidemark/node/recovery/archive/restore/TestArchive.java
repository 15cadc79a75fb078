package io.tidemark.node.recovery.archive.restore;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.archive.ChainLink;
import io.tidemark.archive.Segment;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKey;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.snapshot.Sealing;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A cluster in sync mode, whose bases and segments a test writes one by one. */
final class TestArchive implements RestoreClock {

  private static final String CLUSTER_ID = "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  private static final ClusterSecret SECRET = new ClusterSecret("5e".repeat(ClusterSecret.BYTES));
  private static final NodeName NODE = new NodeName("n1");
  private static final NamespaceName INVOICES = new NamespaceName("invoices");

  private final AtomicLong nowMillis = new AtomicLong(1_800_000_000_000L);
  private final InMemoryStore objects = new InMemoryStore(() -> Instant.ofEpochMilli(millis()));

  /** The client of the restore. */
  final InMemoryStore store = objects.newClient();

  /** The entries for the next segment. */
  final List<ArchivedEntry> unwritten = new ArrayList<>();

  private final MemoryStore state = new MemoryStore();
  private final Path directory;
  private IncarnationNumber incarnation = IncarnationNumber.NONE;
  private @Nullable MasterKey master;
  private @Nullable DataKey key;
  private @Nullable BaseRef base;
  private String hash = ChainLink.NO_HASH;
  private long number;
  private long index;

  TestArchive(Path directory) {
    this.directory = directory;
    state.writeOnly(tables -> {
      ReplicatedState.begin(tables, CLUSTER_ID);
      ReplicatedState.changeMembers(
          tables, new LogPosition(1, 0), Membership.ofVoters(Set.of(NODE)));
    });
    Outcome registered =
        apply(new IncarnationCommand.RegisterIncarnation("p", SECRET, FeatureLevel.LATEST));
    incarnation = ((IncarnationOutcome.IncarnationRegistered) registered).number();
    apply(
        new NamespaceCommand.PutNamespace(
            INVOICES,
            NamespaceRule.of(SequenceRule.DEFAULT),
            new Precondition.None(),
            false,
            false));
    apply(new ArchiveCommand.Enable("archive"));
    setMode(ArchiveMode.SYNC);
  }

  void setMode(ArchiveMode mode) {
    apply(new ArchiveCommand.SetMode(mode, false));
  }

  void finishChange() {
    apply(new ArchiveCommand.FinishChange(index));
  }

  void changeKey(MasterKey next) {
    DataKey generated = DataKey.generate(next);
    apply(new EncryptionCommand.ChangeKey(key == null ? 0 : 1, generated.wrapped()));
    master = next;
    key = generated;
  }

  void bindRef() {
    apply(
        new IdempotentCommand.BindRef(
            "order-" + index,
            new LineCommand.ReserveRange(
                INVOICES,
                1,
                PeriodLabel.NONE,
                1,
                1,
                TimeWindow.EMPTY,
                false,
                DocumentDetails.NONE)));
  }

  BaseRef writeBase() throws IOException {
    Path file = directory.resolve("base");
    Sealing sealing = master == null ? Sealing.NONE : EncryptedBackup.to(BackupKey.of(master));
    long size = state.read(view -> SnapshotFile.write(view, file, sealing)).sizeBytes();
    base = new BaseRef(number + 1, index, 1, size, millis(), master == null ? null : master.id());
    objects.putIfAbsent(base.key(), Files.readAllBytes(file));
    return base;
  }

  void writeSegment() throws IOException {
    Segment.Author author = new Segment.Author("archive", CLUSTER_ID, 1, 1);
    long firstIndex = index + 1 - unwritten.size();
    byte[] bytes =
        new Segment(
                ++number,
                hash,
                author,
                millis(),
                Objects.requireNonNull(base),
                0,
                firstIndex,
                unwritten)
            .encode();
    assertTrue(objects.putIfAbsent(ArchiveKeys.segment(number), bytes));
    hash = ChainLink.hashOf(bytes);
    unwritten.clear();
  }

  /** Writes a segment with a new ref. */
  void grow() throws IOException {
    bindRef();
    writeSegment();
  }

  /** Returns the checksum of the cluster's own state as a restore must write it. */
  String restoredChecksum(boolean exact) {
    state.writeOnly(tables -> ArchiveRules.markRestored(tables, number + 1, exact));
    return state.read(view -> SnapshotFile.write(view, directory.resolve("expected"))).checksum();
  }

  private Outcome apply(Command command) {
    LogPosition position = new LogPosition(1, ++index);
    Entry entry =
        new Entry(
            List.of(
                new Envelope(
                    NODE,
                    incarnation,
                    millis(),
                    index,
                    TenantId.DEFAULT,
                    "",
                    "",
                    command.featureLevel(),
                    command)));
    List<Reply> replies = state.write(tables -> ReplicatedState.apply(tables, position, entry));
    byte[] bytes = EntryEncoding.encode(entry);
    byte[] stored = key == null ? bytes : EncryptedEntry.encrypt(bytes, key);
    unwritten.add(ArchivedEntry.of(AppliedEntry.commands(position, stored), replies, SECRET));
    Outcome outcome = replies.getFirst().outcome();
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
    return outcome;
  }

  @Override
  public long millis() {
    return nowMillis.get();
  }

  @Override
  public void sleep(Duration duration) {
    nowMillis.addAndGet(duration.toMillis());
  }
}
