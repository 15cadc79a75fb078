package io.tidemark.node.recovery.backup;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.BackupSchedule;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.support.schedule.HungFile;
import io.tidemark.node.support.schedule.TestingScheduler;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.SnapshotExport;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScheduledBackupTest {

  @TempDir private Path directory;
  private final TestingNode node = new TestingNode();
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final StateReader state =
      new StateReader() {
        @Override
        public <R> R read(Function<? super View, R> query) {
          return node.log.store().read(query);
        }
      };
  private Path key;
  private Path backups;

  @BeforeEach
  void name() {
    key = directory.resolve("backup.key");
    backups = directory.resolve("backups");
  }

  private BackupRetention files() {
    return new BackupRetention(
        backups, state.read(view -> view.cluster().clusterId()), new NodeName("n1"));
  }

  private ScheduledBackup schedule(@Nullable Path encryptTo) {
    return new ScheduledBackup(
        new BackupSchedule(backups, 60_000, 2, encryptTo),
        new BackupService(
            node.state,
            work -> {
              Path snapshot = work.resolve("snapshot");
              state.read(view -> SnapshotFile.write(view, snapshot));
              return SnapshotExport.of(SnapshotSource.of(snapshot));
            },
            directory.resolve("work"),
            _ -> 0,
            (_, _) -> {}),
        files(),
        node.clock,
        new TestingScheduler(),
        metrics);
  }

  private Path newest() throws IOException {
    return files().newest().orElseThrow();
  }

  private long count() throws IOException {
    try (Stream<Path> saved = Files.list(backups)) {
      return saved.count();
    }
  }

  @Test
  void anEncryptedBackupIsReadableWithTheKeyThatWasConfiguredAtTheTime() throws IOException {
    Files.writeString(key, "0f".repeat(32));
    BackupKey first = BackupKey.read(key);
    ScheduledBackup schedule = schedule(key);
    assertTrue(schedule.attempt());
    Path backup = newest();
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)));
    assertEquals(
        "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backups)));
    assertThrows(BrokenSnapshotException.class, () -> SnapshotFile.inspect(backup));
    assertEquals(
        state.read(View::cluster),
        SnapshotFile.inspect(new EncryptedBackup(backup, first)).cluster());

    Files.writeString(key, "1f".repeat(32));
    node.put("orders", SequenceRule.DEFAULT);
    assertTrue(schedule.attempt());
    SnapshotFile.inspect(new EncryptedBackup(newest(), BackupKey.read(key)));
  }

  @Test
  @Tag("slow")
  void aPassphraseWorksAsAKey() throws IOException {
    Files.writeString(key, "correct horse battery staple");
    assertTrue(schedule(key).attempt());
    assertTrue(EncryptedBackup.isEncrypted(newest()));
  }

  @Test
  void aBackupThatHangsCountsAsFailedAndAges() throws Exception {
    ScheduledBackup schedule = schedule(key);
    Counter failed = metrics.get("tidemark.backups").tag("result", "failed").counter();
    Thread attempt;
    try (var _ = HungFile.at(key)) {
      attempt = Thread.ofPlatform().daemon().start(schedule::attempt);
      await()
          .until(() -> {
            node.clock.stepMillis(60_000);
            schedule.reportIfOverdue();
            return failed.count() >= 2;
          });
      assertTrue(metrics.get("tidemark.backup.age.seconds").gauge().value() >= 120);
    }
    attempt.join();

    double failures = failed.count();
    Files.writeString(key, "0f".repeat(32));
    assertTrue(schedule.attempt());
    node.clock.stepMillis(60_000);
    schedule.reportIfOverdue();
    assertEquals(failures, failed.count());
  }

  @Test
  void withoutTheKeyNothingIsWritten() throws IOException {
    assertFalse(schedule(key).attempt());
    assertFalse(Files.exists(backups));
    assertEquals(1, metrics.get("tidemark.backups").tag("result", "failed").counter().count());
  }

  @Test
  void oldBackupsAreDeletedWhetherOrNotTheyAreEncrypted() throws IOException {
    assertTrue(schedule(null).attempt());
    Path clear = newest();
    Files.writeString(key, "0f".repeat(32));
    for (String name : List.of("a", "b")) {
      node.put(name, SequenceRule.DEFAULT);
      assertTrue(schedule(key).attempt());
    }
    assertEquals(2, count());
    assertFalse(Files.exists(clear));
    node.put("c", SequenceRule.DEFAULT);
    assertTrue(schedule(null).attempt());
    assertEquals(2, count());
  }
}
