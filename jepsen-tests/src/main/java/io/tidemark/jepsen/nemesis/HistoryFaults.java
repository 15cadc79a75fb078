package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Damage;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Faults that damage the files of the history. A start doesn't read SST files, so a node may serve
 * with a damaged one. It must then halt, unless it replaces the file first.
 */
final class HistoryFaults {
  /** How long a node keeps running under load after its files were damaged. */
  private static final Duration RUNS_DAMAGED = Duration.ofSeconds(5);

  private static final Duration UNTIL_CHECKPOINT = Duration.ofSeconds(30);

  /** Less than the size of a compressed block. */
  private static final int FLIP_EVERY_BYTES = 512;

  private HistoryFaults() {}

  /** The files of a checkpoint. */
  private enum Target {
    SST,
    /** Tidemark's list of the files. */
    MANIFEST,
    /** RocksDB's own record of its SST files. */
    ROCKSDB_MANIFEST;

    /** Returns these files of a stopped or paused node's newest snapshot. */
    List<Path> of(Node node) throws IOException {
      List<Path> snapshots = DataFiles.snapshots(node);
      Optional<String> id =
          snapshots.isEmpty()
              ? Optional.empty()
              : SnapshotFile.claimedManifest(snapshots.getLast());
      if (id.isEmpty()) {
        return List.of();
      }
      if (this == MANIFEST) {
        return List.of(node.checkpoints().resolve(Manifest.storedName(id.get())));
      }
      return Manifest.read(node.checkpoints(), id.get()).files().stream()
          .filter(file -> this == SST ? file.isTable() : file.name().startsWith("MANIFEST-"))
          .map(file -> node.checkpoints().resolve(file.storedName()))
          .toList();
    }
  }

  private enum Change {
    FLIP,
    TRUNCATE,
    DELETE;

    /** Damages a file; a flip is repeated at the given distance. */
    void apply(Path path, SplittableRandom random, long flipEveryBytes) throws IOException {
      if (this == DELETE) {
        Files.delete(path);
        return;
      }
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
        long size = file.length();
        if (this == TRUNCATE) {
          file.setLength(random.nextLong(size));
          return;
        }
        long step = Math.min(size, flipEveryBytes);
        for (long at = random.nextLong(step); at < size; at += step) {
          CorruptionFaults.flipBit(file, at, random);
        }
      }
    }
  }

  static List<Fault> all() {
    List<Fault> all = new ArrayList<>();
    for (Change change : Change.values()) {
      for (Target target : Target.values()) {
        all.add(
            new Fault(
                word(change) + "-" + word(target),
                Need.UNCACHED_HISTORY,
                (db, random) -> whileStopped(db, random, change, target)));
      }
      all.add(
          new Fault(
              word(change) + "-live-sst",
              Need.UNCACHED_HISTORY,
              (db, random) -> whileLeading(db, random, change)));
    }
    return all;
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Damages one file of a stopped follower's newest checkpoint. */
  private static Injection whileStopped(
      Db db, SplittableRandom random, Change change, Target target) {
    Node victim = Victims.follower(db, random);
    awaitCheckpoint(victim);
    victim.kill();
    try {
      List<Path> files = target.of(victim);
      if (files.isEmpty()) {
        return CorruptionFaults.missed(victim);
      }
      Path file = files.get(random.nextInt(files.size()));
      byte[] before = Files.readAllBytes(file);
      change.apply(file, random, Long.MAX_VALUE);
      Runnable cure =
          random.nextInt(CorruptionFaults.REJOINED_OF) == 0
              ? null
              : () -> {
                CorruptionFaults.write(file, before);
                victim.assumeFsynced();
              };
      Damage damage = new Damage(word(target), cure, () -> isCorrupt(file));
      return Injection.ofFiles(victim, Duration.ZERO, Injection::nothing, damage)
          .withDetail("path", victim.dataDir().relativize(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Damages all SST files of the leader's live store, and so the checkpoints that share them.
   * Clients get the leader's decisions, so they would see any row that it misses.
   */
  private static Injection whileLeading(Db db, SplittableRandom random, Change change) {
    Node victim = Victims.leader(db, random);
    awaitCheckpoint(victim);
    victim.stop();
    try {
      // An empty file is only just being written.
      List<Path> files =
          DataFiles.LIVE_SST.of(victim).stream().filter(f -> f.toFile().length() > 0).toList();
      if (files.isEmpty()) {
        return CorruptionFaults.missed(victim);
      }
      List<Path> shared = new ArrayList<>();
      for (Path file : files) {
        shared.addAll(linksInCheckpoints(victim, file));
        change.apply(file, random, FLIP_EVERY_BYTES);
      }
      if (change == Change.DELETE) {
        for (Path link : shared) {
          Files.deleteIfExists(link); // During a key change, two live stores share it.
        }
      }
      Damage damage =
          new Damage("live-sst", null, () -> shared.stream().anyMatch(HistoryFaults::isCorrupt));
      return Injection.ofFiles(victim, RUNS_DAMAGED, victim::kill, damage)
          .withDetail("path", victim.dataDir().relativize(files.getLast()))
          .withDetail("files", files.size());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      victim.resume();
    }
  }

  private static List<Path> linksInCheckpoints(Node node, Path live) throws IOException {
    List<Path> links = new ArrayList<>();
    for (Path stored : DataFiles.CHECKPOINT.of(node)) {
      if (Files.isSameFile(live, stored)) {
        links.add(stored);
      }
    }
    return links;
  }

  /** A new cluster has no checkpoint yet. */
  private static void awaitCheckpoint(Node node) {
    Db.await(
        UNTIL_CHECKPOINT,
        () -> !DataFiles.CHECKPOINT.of(node).isEmpty() && !DataFiles.snapshots(node).isEmpty());
  }

  /** Returns whether a file exists and doesn't match the checksum that it is named after. */
  private static boolean isCorrupt(Path file) {
    try {
      return !String.valueOf(file.getFileName()).startsWith(Manifest.checksumOf(file));
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
