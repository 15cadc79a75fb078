package io.tidemark.node.random;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.StateHash;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The backups of a run, and their restores with bounds that are true but have nothing to spare. */
final class Backups {
  private static final long INCARNATIONS_MAX = 1_000;

  private record Backup(
      Path file, Ledger.Copy ledger, TenantLedger tenants, Map<LineKey, Long> marks) {}

  /** Aborts the transaction of a trial restore. */
  private static final class TrialOver extends RuntimeException {
    private static final long serialVersionUID = 1;

    TrialOver() {
      super(null, null, false, false);
    }
  }

  private final Path directory;
  private final Map<NamespaceKey, Long> notedAdvances = new HashMap<>();
  private long notedEarlyMillis;
  private @Nullable Backup latest;

  Backups(Path directory) {
    this.directory = directory;
  }

  void take(Cluster cluster) {
    Map<LineKey, Long> marks = new HashMap<>();
    cluster
        .log()
        .read(view -> rows(view, LineRecord.TABLE))
        .forEach((key, line) -> marks.put(key, line.highWaterMark()));
    latest =
        new Backup(write(cluster, "backup"), cluster.ledger.copy(), cluster.tenants.copy(), marks);
    cluster.series.backUp();
    notedAdvances.clear();
    notedEarlyMillis = 0;
  }

  /** Notes the bounds for the next restore, which a purge is about to erase from the state. */
  void noteBounds(Cluster cluster) {
    Backup backup = latest;
    if (backup != null) {
      notedAdvances.putAll(cluster.log().read(view -> advancedSince(backup, view)));
      notedEarlyMillis = cluster.log().read(this::longestEarly);
    }
  }

  /**
   * Restores the latest backup, or else one of this moment. A backup is restored only once.
   *
   * @param ownBounds the namespaces that get a bound of their own
   */
  Restoration restore(
      Cluster cluster,
      List<NamespaceKey> ownBounds,
      List<NamespacePattern> holds,
      List<NamespacePattern> noHolds) {
    if (latest == null) {
      take(cluster);
    }
    Backup backup = Objects.requireNonNull(latest);
    latest = null;
    Map<NamespaceKey, Long> advanced = cluster.log().read(view -> advancedSince(backup, view));
    cluster.series.advanced().forEach((key, count) -> advanced.merge(key, count, Math::max));
    List<RestoreHistory.Bound> bounds =
        ownBounds.stream()
            .map(key ->
                new RestoreHistory.Bound(NamespacePattern.of(key), advanced.getOrDefault(key, 0L)))
            .toList();
    ownBounds.forEach(advanced::remove);
    long values = advanced.values().stream().max(Long::compare).orElse(0L);
    Restoration restoration = restoration(cluster, values, bounds, holds, noHolds);

    Store store = cluster.emptyStore();
    try {
      SnapshotFile.load(backup.file(), store);
      store.writeOnly(restoration::applyTo);
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
    cluster.ledger.restore(backup.ledger(), noHolds);
    cluster.tenants.restore(backup.tenants());
    cluster.series.restore(restoration);
    cluster.clock.set(restoration.cutoff().millis());
    cluster.replaceBy(store);
    return restoration;
  }

  /** Copies the present state to a new store, through a backup file. */
  Store copy(Cluster cluster) {
    Store store = cluster.emptyStore();
    SnapshotFile.load(write(cluster, "copy"), store);
    return store;
  }

  /** Restores the present state in place, and discards the result. */
  void checkRestores(Cluster cluster) {
    Restoration restoration = restoration(cluster, 3, List.of(), List.of(), List.of());
    try {
      cluster
          .log()
          .store()
          .writeOnly(tables -> {
            restoration.applyTo(tables);
            throw new TrialOver();
          });
    } catch (TrialOver _) {
      // The restore got to its end.
    }
  }

  /** Checks that the file of a backup holds the present state. */
  void checkFile(Cluster cluster) {
    try (Store loaded = new MemoryStore()) {
      SnapshotFile.load(write(cluster, "check"), loaded);
      if (!loaded.read(StateHash::of).equals(cluster.log().read(StateHash::of))) {
        throw new Violation("a backup holds the state", "the hashes differ");
      }
    }
  }

  private Restoration restoration(
      Cluster cluster,
      long values,
      List<RestoreHistory.Bound> bounds,
      List<NamespacePattern> holds,
      List<NamespacePattern> noHolds) {
    long epoch = cluster.log().read(View::cluster).epoch() + 1;
    return new Restoration(
        new UUID(0, epoch).toString(),
        values,
        INCARNATIONS_MAX,
        new Cutoff(cluster.clock.latestMillis(), 0),
        Cluster.ROOT,
        new NamespaceBounds(bounds, holds, noHolds, cluster.log().read(this::longestEarly)));
  }

  private Path write(Cluster cluster, String name) {
    try {
      Path file = Files.createDirectories(directory).resolve(name);
      cluster.log().read(view -> SnapshotFile.write(view, file));
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns, for each sequence, the most values that one of its lines has advanced. */
  private Map<NamespaceKey, Long> advancedSince(Backup backup, View view) {
    Map<Long, NamespaceRecord> owners = new HashMap<>();
    rows(view, NamespaceRecord.TABLE).values().forEach(owner -> owners.put(owner.number(), owner));
    rows(view, SeriesRecord.TABLE)
        .forEach((key, series) ->
            owners.put(series.number(), Objects.requireNonNull(owners.get(key.namespaceNumber()))));
    Map<NamespaceKey, Long> advanced = new HashMap<>(notedAdvances);
    rows(view, LineRecord.TABLE)
        .forEach((key, line) -> {
          NamespaceRecord owner = Objects.requireNonNull(owners.get(key.namespaceNumber()));
          if (owner.rule().kind() == Kind.TIMESTAMP) {
            return; // The time of the restore is its bound.
          }
          SequenceRule rule = Objects.requireNonNull(owner.rule().sequence());
          long from = backup.marks().getOrDefault(key, rule.start());
          advanced.merge(owner.key(), (line.highWaterMark() - from) / rule.step(), Math::max);
        });
    return advanced;
  }

  private long longestEarly(View view) {
    return rows(view, NamespaceRecord.TABLE).values().stream()
        .flatMap(namespace -> Stream.ofNullable(namespace.rule().sequence()))
        .mapToLong(rule -> rule.numbering().earlyMillis())
        .reduce(notedEarlyMillis, Math::max);
  }

  static <K extends Comparable<? super K>, V> SortedMap<K, V> rows(View view, TableId<K, V> table) {
    SortedMap<K, V> rows = new TreeMap<>();
    view.table(table)
        .scanAll((key, row) -> {
          rows.put(key, row);
          return true;
        });
    return rows;
  }
}
