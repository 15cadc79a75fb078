package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.db.OperatorCommand;
import io.tidemark.jepsen.nemesis.Fault.Injection;
import io.tidemark.jepsen.nemesis.Fault.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

/** Faults that destroy the cluster and restore a new one from a slightly stale backup. */
final class BackupFaults {
  private static final Duration AGE = Duration.ofSeconds(10);

  /** Exceeds the rate at which a run's clients use one line. */
  private static final String RESERVED_PER_SECOND = "1000000";

  private BackupFaults() {}

  static List<Fault> all() {
    return List.of(new Fault("restore-backup", Need.REWIND, BackupFaults::restore));
  }

  private static Injection restore(Db db, SplittableRandom random) {
    Path backup = db.nodes().getFirst().beside(".backup");
    OperatorCommand.start(db, "snapshot", "save", backup.toString(), "--force").requireSuccess();
    Db.pause(AGE);
    restoreFrom(db, backup);
    db.startAll();
    return Injection.of(db.nodes(), Duration.ZERO, Injection::nothing);
  }

  /** Stops the cluster permanently and restores the data directories of a new one. */
  static void restoreFrom(Db db, Path file) {
    Path backup = copyOf(file, db.nodes().getFirst().beside(".backup"));
    db.nodes().parallelStream().forEach(Node::kill);
    String stopped = Instant.now().toString();
    for (Node node : db.nodes()) {
      Node.remove(node.dataDir());
      OperatorCommand.offline(
              db,
              "snapshot",
              "restore",
              backup.toString(),
              "--data-dir",
              node.dataDir().toString(),
              "--name",
              node.name(),
              "--peers",
              db.peers(),
              "--reserved-at-most",
              RESERVED_PER_SECOND,
              "--clock-error-at-most",
              "2",
              "--restored-at",
              stopped,
              "--old-cluster-stopped")
          .requireSuccess();
      node.assumeFsynced();
    }
  }

  /** The old directories are about to be removed. */
  private static Path copyOf(Path file, Path copy) {
    try {
      return file.equals(copy) ? file : Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
