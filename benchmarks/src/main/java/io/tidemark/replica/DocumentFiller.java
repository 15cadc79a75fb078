package io.tidemark.replica;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.snapshot.SnapshotWriter;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.store.HybridStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.LongStream;

/**
 * Fills the data directory of a stopped one-node cluster with documents. The commands go through
 * the real rules and stores, but not through HTTP or Raft. It continues from the newest snapshot,
 * so it can be interrupted at any time.
 *
 * <p>Arguments: the data directory, a gapless namespace in it, a directory for the results, and
 * ascending numbers of documents. Each result is a data directory, named after its number. If the
 * cluster is encrypted, the directory for the results holds its key in the file {@code master.key}.
 */
public final class DocumentFiller {

  private static final int DOCUMENTS_PER_ENTRY = 500;
  private static final long DOCUMENTS_PER_SNAPSHOT = 1_000_000;
  private static final long MAP_BYTES = 1L << 32;

  private final ReplicaDirectory home;
  private final SnapshotStorage snapshots;
  private final HybridStore store;
  private final NamespaceRecord namespace;

  private DocumentFiller(
      ReplicaDirectory home, SnapshotStorage snapshots, HybridStore store, NamespaceName name) {
    this.home = home;
    this.snapshots = snapshots;
    this.store = store;
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, name);
    this.namespace =
        store.read(view ->
            Objects.requireNonNull(
                view.table(NamespaceRecord.TABLE).get(key),
                "the newest snapshot has no namespace " + name));
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path data = Path.of(arguments[0]);
    try (FileChannel lock = FileChannel.open(data.resolve("lock"), StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw new IOException(data + " is in use by a node or another filler; wait for it to end");
      }
      fill(data, arguments);
    }
  }

  private static void fill(Path data, String[] arguments) throws IOException, InterruptedException {
    ReplicaDirectory home = new ReplicaDirectory(data.resolve("replica"));
    SnapshotStorage snapshots = new SnapshotStorage(home);
    snapshots.open();
    Path snapshot = Objects.requireNonNull(snapshots.latestFile(), "take a snapshot first");
    DurableFiles.deleteTree(home.live());
    Files.createDirectories(home.live());
    snapshots
        .checkpoints()
        .link(
            SnapshotFile.claimedManifest(snapshot).orElseThrow(),
            HybridStore.historyIn(home.live()));
    SnapshotSource source =
        SnapshotSource.of(snapshot).withKeys(keysIn(Path.of(arguments[2], "master.key")));
    try (HybridStore store =
        HybridStore.openCheckpoint(home.live(), MAP_BYTES, SnapshotFile.keyOf(source))) {
      SnapshotFile.loadOntoCheckpoint(source, store);
      DocumentFiller filler =
          new DocumentFiller(home, snapshots, store, new NamespaceName(arguments[1]));
      for (int i = 3; i < arguments.length; i++) {
        Path result = Path.of(arguments[2], arguments[i]);
        if (!Files.exists(result)) {
          filler.fillTo(Long.parseLong(arguments[i]));
          filler.awaitCompaction();
          filler.copy(data, result);
          System.err.println("kept " + result);
        }
      }
    }
    DurableFiles.deleteTree(home.live());
  }

  /** Reads a file that {@code tidemark encryption keygen} wrote, if it exists. */
  private static MasterKeys keysIn(Path file) throws IOException {
    if (!Files.exists(file)) {
      return MasterKeys.NONE;
    }
    List<MasterKey> keys =
        Files.readAllLines(file).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> MasterKey.of(HexFormat.of().parseHex(line)))
            .toList();
    return () -> keys;
  }

  private void fillTo(long target) throws IOException {
    long count = store.read(view -> view.table(RefRecord.TABLE).rows());
    if (count > target) {
      throw new IOException(
          "%s already has %d documents; use another directory for %d"
              .formatted(home.root(), count, target));
    }
    while (count < target) {
      long from = count;
      long end = Math.min(target, count + DOCUMENTS_PER_SNAPSHOT);
      long nanos = System.nanoTime();
      Duration cpu = cpuTime();
      while (count < end) {
        long next = Math.min(end, count + DOCUMENTS_PER_ENTRY);
        apply(LongStream.range(count, next).mapToObj(this::bind).toList());
        count = next;
      }
      snapshot();
      System.err.printf(
          Locale.ROOT,
          "%,d of %,d documents: %,.0f a second, %.1f us of CPU each, %,d MiB%n",
          count,
          target,
          (count - from) * 1e9 / (System.nanoTime() - nanos),
          cpuTime().minus(cpu).toNanos() / 1e3 / (count - from),
          store.historyBytes() >> 20);
    }
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /** The ref is a random UUID, which is common and compresses badly. */
  private Command bind(long document) {
    SplittableRandom random = new SplittableRandom(document);
    return new IdempotentCommand.BindRef(
        new UUID(random.nextLong(), random.nextLong()).toString(),
        new LineCommand.ReserveRange(
            namespace.name(),
            namespace.generation(),
            PeriodLabel.NONE,
            1,
            1,
            TimeWindow.EMPTY,
            /* late= */ false,
            DocumentDetails.NONE));
  }

  /** Applies the next log entry, as if the node's last process had proposed it. */
  private void apply(List<Command> commands) {
    ClusterRecord cluster = store.read(View::cluster);
    Map.Entry<NodeName, IncarnationNumber> proposer = cluster.current().firstEntry();
    LogPosition position = new LogPosition(cluster.applied().term(), cluster.applied().index() + 1);
    long now = System.currentTimeMillis();
    List<Envelope> envelopes = new ArrayList<>();
    for (Command command : commands) {
      envelopes.add(
          new Envelope(
              proposer.getKey(),
              proposer.getValue(),
              now,
              position.index() * DOCUMENTS_PER_ENTRY + envelopes.size(),
              TenantId.DEFAULT,
              "",
              "",
              command.featureLevel(),
              command));
    }
    for (Reply reply :
        store.write(tables -> ReplicatedState.apply(tables, position, new Entry(envelopes)))) {
      if (reply.outcome() instanceof Outcome.Rejected rejected) {
        throw new IllegalStateException("a command was rejected: " + rejected);
      }
    }
  }

  private void snapshot() throws IOException {
    apply(List.of(new IncarnationCommand.ReportClock()));
    Path file = home.outgoing().resolve("snapshot");
    LogPosition position =
        SnapshotWriter.write(store, HybridStore.keyOf(store), file, snapshots.checkpoints())
            .applied();
    snapshots.publish(file, position);
    DurabilityMarkerFile.open(home.durabilityMarker()).update(last -> last.withSnapshot(position));
    snapshots.deleteUnusedCheckpointFiles();
  }

  /** Returns once no compaction is due, and neither retained snapshot holds replaced files. */
  private void awaitCompaction() throws IOException, InterruptedException {
    do {
      while (store.pendingCompactionBytes() > 0) {
        Thread.sleep(200);
      }
      snapshot();
      snapshot();
    } while (store.pendingCompactionBytes() > 0);
  }

  /**
   * Copies the data directory without the live store, and without the Raft log, which the snapshot
   * has overtaken. Checkpoint files never change, so they are linked.
   */
  private void copy(Path data, Path result) throws IOException {
    Path source = data.toAbsolutePath().normalize();
    Path partial = result.resolveSibling(result.getFileName() + ".partial");
    DurableFiles.deleteTree(partial);
    Files.walkFileTree(
        source,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
              throws IOException {
            if (directory.equals(home.live())) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.copy(directory, partial.resolve(source.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Path target = partial.resolve(source.relativize(file));
            if (file.startsWith(home.checkpoints())) {
              Files.createLink(target, file);
            } else if (!String.valueOf(file.getFileName()).matches("log_.*|lock")) {
              // Reading the lock file would release this process's lock on it.
              Files.copy(file, target);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    Files.move(partial, result);
  }
}
