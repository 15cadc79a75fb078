package io.tidemark.core.restore;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCluster;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Schema;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.LmdbStore;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters run, are restored from backups, and continue. Nothing may be allocated twice. */
@Tag("slow")
public class RepeatedRestoreTest {

  public static final String NEW = "9a0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  private static final long MAP_BYTES = 64 << 20;
  private static final int GENERATIONS = 3;

  /** How a restore may go wrong. */
  enum Mistake {
    NONE,
    MARKS_NOT_RAISED,
    NO_FLOOR_FOR_UNSEEN_LINES,
    FLOOR_OF_THE_LAST_RESTORE_ONLY,
    NO_FLOOR_FOR_TIME,
    FLOOR_AT_THE_TIME_OF_THE_RESTORE,
    INCARNATIONS_AGAIN,
    NAMESPACE_NUMBERS_AGAIN
  }

  @Test
  void nothingIsAllocatedTwiceAcrossRestores() {
    forAll(300, any -> assertNothingIsAllocatedTwice(any.seed()));
  }

  /**
   * With these seeds, two restored clusters disagree on whether a day began after the first floor.
   */
  @ParameterizedTest
  @ValueSource(longs = {4_635, 12_595, 13_168, 18_063, 19_752})
  void aLineStartsAboveWhereTheLostClusterMayHaveStartedIt(long seed) {
    assertNothingIsAllocatedTwice(seed);
  }

  private static void assertNothingIsAllocatedTwice(long seed) {
    Path directory = temporary();
    Allocations allocations = runClusters(seed, Mistake.NONE, name -> new MemoryStore(), directory);
    assertTrue(allocations.lines() + allocations.workers() > 0, "something was allocated");
    delete(directory);
  }

  @Test
  void nothingIsAllocatedTwiceAcrossRestoresOnLmdb() {
    forAll(
        20,
        any -> {
          Path directory = temporary();
          runClusters(
              any.seed(),
              Mistake.NONE,
              name -> {
                Path home = directory.resolve(name);
                mkdir(home);
                return LmdbStore.openEmpty(home, MAP_BYTES, Schema.CURRENT);
              },
              directory);
          delete(directory);
        });
  }

  @ParameterizedTest
  @EnumSource(value = Mistake.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void theCheckerDetectsAFaultyRestore(Mistake mistake) {
    Path directory = temporary();
    List<String> noticed = new ArrayList<>();
    for (long seed = 0; seed < 400 && noticed.isEmpty(); seed++) {
      try {
        runClusters(seed, mistake, name -> new MemoryStore(), directory);
      } catch (Allocations.DuplicateAllocationException e) {
        noticed.add("seed %d: %s".formatted(seed, e.getMessage()));
      }
    }
    assertEquals(1, noticed.size(), mistake + " is never detected");
    delete(directory);
  }

  /**
   * Runs a cluster, then one restored from its backup, then one restored from the second one's
   * backup.
   */
  private static Allocations runClusters(
      long seed, Mistake mistake, Stores stores, Path directory) {
    Random random = new Random(seed);
    Allocations allocations = new Allocations();
    Store store = stores.open("0");
    store.writeOnly(tables -> ReplicatedState.begin(tables, TestCluster.ID));
    long now = TestCluster.BEGIN_MILLIS + random.nextInt(86_400_000);
    for (int generation = 1; generation < GENERATIONS; generation++) {
      RandomClusterRun life = new RandomClusterRun(store, random, allocations, now);
      life.run(random.nextInt(60));
      Path backup = directory.resolve("backup");
      store.read(view -> SnapshotFile.write(view, backup));
      RandomClusterRun.Bounds bounds =
          new RandomClusterRun.Bounds(random.nextInt(200), random.nextInt(10));
      life.limitTo(bounds);
      life.run(random.nextInt(120));
      now = life.nowMillis();
      store.close();
      store = stores.open(Integer.toString(generation));
      SnapshotFile.load(backup, store);
      restore(
          store,
          new Restoration(
              NEW,
              bounds.valuesMax(),
              bounds.incarnationsMax(),
              new Cutoff(now, RandomClusterRun.CLOCK_ERROR_MILLIS_MAX),
              null,
              NamespaceBounds.NONE),
          mistake);
    }
    new RandomClusterRun(store, random, allocations, now).run(120);
    store.close();
    return allocations;
  }

  @FunctionalInterface
  private interface Stores {
    Store open(String name);
  }

  private static void restore(Store store, Restoration restoration, Mistake mistake) {
    ClusterRecord backup = store.read(View::cluster);
    Map<LineKey, LineRecord> marks = lines(store);
    store.writeOnly(restoration::applyTo);
    ClusterRecord right = store.read(View::cluster);
    EpochFloor floor = right.floor();
    switch (mistake) {
      case NONE -> {}
      case MARKS_NOT_RAISED ->
          store.writeOnly(tables ->
              marks.forEach((key, line) -> tables.table(LineRecord.TABLE).put(key, line)));
      case NO_FLOOR_FOR_UNSEEN_LINES ->
          put(store, right, new EpochFloor(0, floor.timeMillis(), true));
      case FLOOR_OF_THE_LAST_RESTORE_ONLY ->
          put(store, right, new EpochFloor(restoration.valuesMax(), floor.timeMillis(), true));
      case NO_FLOOR_FOR_TIME -> put(store, right, new EpochFloor(floor.values(), 0, true));
      case FLOOR_AT_THE_TIME_OF_THE_RESTORE ->
          put(store, right, new EpochFloor(floor.values(), restoration.cutoff().millis(), true));
      case INCARNATIONS_AGAIN ->
          put(
              store,
              with(right, backup.nextIncarnation(), right.nextNamespaceNumber(), floor),
              floor);
      case NAMESPACE_NUMBERS_AGAIN ->
          put(
              store,
              with(right, right.nextIncarnation(), backup.nextNamespaceNumber(), floor),
              floor);
    }
  }

  static void put(Store store, ClusterRecord record, EpochFloor floor) {
    store.writeOnly(tables ->
        tables.putCluster(
            with(record, record.nextIncarnation(), record.nextNamespaceNumber(), floor)));
  }

  private static ClusterRecord with(
      ClusterRecord c, long nextIncarnation, long nextNamespaceNumber, EpochFloor floor) {
    return new ClusterRecord(
        c.clusterId(),
        c.epoch(),
        c.featureLevel(),
        c.applied(),
        c.replicatedTimeMillis(),
        nextIncarnation,
        nextNamespaceNumber,
        c.rows(),
        c.rowsMax(),
        c.members(),
        c.clockMillis(),
        c.current(),
        c.secret(),
        c.lineage(),
        floor);
  }

  static Map<LineKey, LineRecord> lines(Store store) {
    return store.read(view -> {
      Map<LineKey, LineRecord> lines = new TreeMap<>();
      view.table(LineRecord.TABLE)
          .scan(
              new LineKey(new TenantId("0"), 1, PeriodLabel.NONE),
              (key, line) -> lines.put(key, line) == null);
      return lines;
    });
  }

  private static Path temporary() {
    try {
      return Files.createTempDirectory("restoration");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void mkdir(Path directory) {
    try {
      Files.createDirectory(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path root) {
    try (var files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
