package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault.Damage;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.LmdbPages.Leaf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Has the effect of a lost write: a page of high-water marks in a running node's live store shows
 * its earlier rows, whose checksums are right.
 *
 * <p>The node must halt, and recover with a restart. It may miss nothing but a page that a write in
 * progress has already copied. So a node that doesn't halt keeps running, and the checkers of IDs
 * and of the replicas' state judge it.
 */
final class OutdatedPage {
  static final String NAME = "outdated-page";

  private static final String TABLE = "lines";
  private static final Duration AGE = Duration.ofSeconds(2);
  private static final Duration UNDER_LOAD = Duration.ofSeconds(2);
  private static final Duration EXIT = Duration.ofSeconds(5);

  private OutdatedPage() {}

  static Injection inject(Db db, SplittableRandom random) {
    Node victim = random.nextBoolean() ? Victims.leader(db, random) : Victims.follower(db, random);
    try {
      victim.stop();
      // A key change has two stores, and then replaces the first.
      List<Path> files = DataFiles.STORE.of(victim);
      if (files.size() != 1) {
        return CorruptionFaults.missed(victim);
      }
      List<Leaf> earlier = LmdbPages.leaves(files.getFirst(), TABLE);
      if (earlier.isEmpty()) {
        throw new IllegalStateException("the store of %s has no table %s".formatted(victim, TABLE));
      }
      victim.resume();
      Db.pause(AGE);
      victim.stop();
      return files.equals(DataFiles.STORE.of(victim))
          ? putBack(victim, files.getFirst(), earlier, random)
          : CorruptionFaults.missed(victim);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      victim.resume();
    }
  }

  private static Injection putBack(
      Node victim, Path file, List<Leaf> earlier, SplittableRandom random) throws IOException {
    List<Leaf> now = LmdbPages.leaves(file, TABLE);
    int[] changed =
        IntStream.range(0, Math.min(earlier.size(), now.size()))
            .filter(i -> !earlier.get(i).content().equals(now.get(i).content()))
            .toArray();
    if (changed.length == 0) {
      return CorruptionFaults.missed(victim);
    }
    int chosen = changed[random.nextInt(changed.length)];
    now.get(chosen).overwrite(file, earlier.get(chosen));
    return Injection.ofFiles(
            victim, UNDER_LOAD, () -> readAllRows(victim), new Damage(NAME, Injection::nothing))
        .withDetail("path", victim.dataDir().relativize(file))
        .withDetail("at", now.get(chosen).offset());
  }

  /** A snapshot finds the outdated rows that no request has touched. */
  private static void readAllRows(Node victim) {
    String route = "/v1/cluster/members/%s/snapshot".formatted(victim.name());
    if (victim.isAlive() && !victim.client().post(route, "").isOk()) {
      Db.await(EXIT, () -> !victim.isAlive());
    }
  }
}
