package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Damage;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Faults that corrupt or truncate files. */
final class CorruptionFaults {
  /** How long a node with a corrupted live store keeps running under load. */
  private static final Duration GOES_ON = Duration.ofSeconds(2);

  /** One in this many failed starts is resolved by having the node rejoin. */
  static final int REJOINED_OF = 4;

  private CorruptionFaults() {}

  static List<Fault> all() {
    return Stream.concat(
            Stream.of(
                    DataFiles.LOG,
                    DataFiles.RAFT_META,
                    DataFiles.CONFIGURATION,
                    DataFiles.SNAPSHOT,
                    DataFiles.IDENTITY)
                .map(CorruptionFaults::flip),
            Stream.of(
                new Fault("flip-store", Need.REJOIN, CorruptionFaults::flipStore),
                new Fault("truncate-store", Need.REJOIN, CorruptionFaults::truncateStore),
                new Fault(OutdatedPage.NAME, Need.REJOIN, OutdatedPage::inject),
                truncate(DataFiles.LOG),
                truncate(DataFiles.SNAPSHOT),
                tear(DataFiles.LOG),
                tear(DataFiles.SNAPSHOT)))
        .toList();
  }

  private static String word(DataFiles type) {
    return type.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Fault flip(DataFiles type) {
    return new Fault(
        "flip-" + word(type),
        Need.REJOIN,
        (db, random) -> {
          Node victim = Victims.follower(db, random);
          victim.kill();
          return damage(victim, type, random, (file, at) -> flipBit(file, at, random));
        });
  }

  private static Fault truncate(DataFiles type) {
    return new Fault(
        "truncate-" + word(type),
        Need.REJOIN,
        (db, random) -> {
          Node victim = Victims.follower(db, random);
          victim.kill();
          return damage(victim, type, random, RandomAccessFile::setLength);
        });
  }

  /** Overwrites the last bytes, like a torn write. */
  private static Fault tear(DataFiles type) {
    return new Fault(
        "tear-" + word(type),
        Need.REJOIN,
        (db, random) -> {
          Node victim = Victims.follower(db, random);
          victim.kill();
          return damage(victim, type, random, (file, at) -> tear(file, random));
        });
  }

  private static void tear(RandomAccessFile file, SplittableRandom random) throws IOException {
    long end = liveBytes(file);
    byte[] torn = new byte[(int) Math.min(end, random.nextInt(1, 64))];
    random.nextBytes(torn);
    file.seek(end - random.nextInt(torn.length));
    file.write(torn);
  }

  private interface FileDamage {
    void to(RandomAccessFile file, long at) throws IOException;
  }

  static void flipBit(RandomAccessFile file, long at, SplittableRandom random) throws IOException {
    file.seek(at);
    int was = file.read();
    file.seek(at);
    file.write(was ^ (1 << random.nextInt(8)));
  }

  private static Injection damage(
      Node victim, DataFiles type, SplittableRandom random, FileDamage corruption) {
    List<Path> files = type.of(victim);
    if (files.isEmpty()) {
      return missed(victim);
    }
    Path chosen = files.get(random.nextInt(files.size()));
    try (RandomAccessFile file = new RandomAccessFile(chosen.toFile(), "rw")) {
      byte[] before = Files.readAllBytes(chosen);
      long live = liveBytes(file);
      if (live == 0) {
        return missed(victim);
      }
      // The term and vote are the last 22 bytes or so, after the padding.
      long at = random.nextLong(type == DataFiles.RAFT_META ? Math.max(0, live - 22) : 0, live);
      corruption.to(file, at);
      Runnable cure = random.nextInt(REJOINED_OF) == 0 ? null : () -> write(chosen, before);
      return Injection.ofFiles(
              victim, Duration.ZERO, Injection::nothing, new Damage(word(type), cure))
          .withDetail("path", victim.dataDir().relativize(chosen))
          .withDetail("at", at)
          .withDetail("live_bytes", live);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void write(Path file, byte[] bytes) {
    try {
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Injection missed(Node victim) {
    return Injection.of(victim, Duration.ZERO, Injection::nothing)
        .withDetail(Injection.STRUCK, false);
  }

  private static Injection flipStore(Db db, SplittableRandom random) {
    return damageStore(
        db,
        random,
        file -> {
          long at = liveByte(file, random);
          flipBit(file, at, random);
          return at;
        });
  }

  private static Injection truncateStore(Db db, SplittableRandom random) {
    return damageStore(
        db,
        random,
        file -> {
          long at = random.nextLong(file.length());
          file.setLength(at);
          return at;
        });
  }

  private interface StoreDamage {
    /** Corrupts the file and returns the offset. */
    long to(RandomAccessFile file) throws IOException;
  }

  /**
   * Corrupts the live store of a running node. The store is a cache that every start rebuilds. All
   * rows are then read, so that the node encounters the corruption.
   */
  private static Injection damageStore(Db db, SplittableRandom random, StoreDamage corruption) {
    Node victim = Victims.follower(db, random);
    victim.stop(); // A key change creates and deletes stores.
    try {
      return damagePausedStore(victim, corruption);
    } finally {
      victim.resume();
    }
  }

  private static Injection damagePausedStore(Node victim, StoreDamage corruption) {
    List<Path> files =
        DataFiles.STORE.of(victim).stream().filter(file -> file.toFile().length() > 0).toList();
    if (files.isEmpty()) {
      return missed(victim);
    }
    try (RandomAccessFile file = new RandomAccessFile(files.getLast().toFile(), "rw")) {
      long at = corruption.to(file);
      return new Injection(
              List.of(victim),
              GOES_ON,
              () -> {
                Path copy = victim.beside(".copy");
                victim.client().download("/v1/cluster/snapshot", copy);
                victim.kill();
              },
              new Damage(word(DataFiles.STORE), null),
              java.util.Map.of())
          .withDetail("path", victim.dataDir().relativize(files.getLast()))
          .withDetail("at", at);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Picks a nonzero byte, because LMDB fills unused space in its pages with zeros. */
  private static long liveByte(RandomAccessFile file, SplittableRandom random) throws IOException {
    byte[] all = new byte[Math.toIntExact(file.length())];
    file.readFully(all);
    int at = random.nextInt(all.length);
    while (all[at] == 0) {
      at = (at + 1) % all.length;
    }
    return at;
  }

  /** Returns the size without the zero padding that Ratis appends to its log. */
  private static long liveBytes(RandomAccessFile file) throws IOException {
    byte[] all = new byte[Math.toIntExact(file.length())];
    file.seek(0);
    file.readFully(all);
    int end = all.length;
    while (end > 0 && all[end - 1] == 0) {
      end--;
    }
    return end;
  }
}
