package io.tidemark.node.recovery.backup;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.recovery.backup.BackupService.Backup;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.SnapshotSummary;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Downloads that are larger than the buffer between the producer and the client. */
final class BackupServiceTest {

  private static final Duration PATIENT = Duration.ofMinutes(5);

  @TempDir private Path work;

  private final TestingNode node = new TestingNode();
  private final byte[] bytes = new byte[3 * BackupPipe.BUFFER_BYTES + 17];
  private final AtomicInteger open = new AtomicInteger();
  private volatile boolean broken;
  private volatile boolean sorting;
  private long temporaryBytes;
  private long reserveBytes;
  private final List<Boolean> reported = new ArrayList<>();
  private @Nullable MasterKey master;
  private BackupService service;

  @BeforeEach
  void start() {
    new Random(1).nextBytes(bytes);
    service =
        new BackupService(
            node.state,
            _ -> new FakeBackup(),
            work,
            _ -> reserveBytes,
            (_, decrypted) -> reported.add(decrypted));
  }

  @Test
  void aDownloadArrivesWholeAndReleasesItsSnapshot() throws IOException {
    Files.createDirectories(work.resolve("left/by/a/crash"));
    try (InputStream content = download(PATIENT)) {
      assertArrayEquals(bytes, content.readAllBytes());
      assertEquals(0, open.get());
      assertEquals(0, work.toFile().list().length);
    }
  }

  @Test
  void aFailureIsNotTheEndOfTheStream() throws IOException {
    broken = true;
    try (InputStream content = download(PATIENT)) {
      assertThrows(IOException.class, content::readAllBytes);
      assertEquals(0, open.get());
    }
  }

  @Test
  void aStalledClientLosesItsDownload() throws IOException {
    try (InputStream content = download(Duration.ofMillis(1))) {
      await().until(() -> open.get() == 0);
      assertThrows(IOException.class, content::readAllBytes);
    }
  }

  @Test
  void aClientThatDisconnectsMakesRoomForAnother() throws IOException {
    InputStream first = download(PATIENT);
    try (InputStream _ = download(PATIENT)) {
      MeterRegistry registry = new SimpleMeterRegistry();
      LoadControl.Pool pool = new LoadControl(NodeLimits.DEFAULT, () -> 0).pool("blocking", 1);
      pool.bindTo(registry, "http");
      RequestContext own = RequestContext.ofNode();
      RequestContext third =
          own.in(pool.begin(own.caller(), new Requester(Work.READ, () -> false)));
      assertEquals(Problem.Code.OVERLOADED, problemOf(() -> service.backup(third, false)).code());
      assertEquals(1, registry.get("tidemark.client.refusals").functionCounter().count());

      first.close();
      await().until(() -> open.get() == 1);
      download(PATIENT).close();
    }
  }

  @Test
  void anEncryptedClusterSendsCiphertextOfTheAnnouncedSize() throws IOException {
    master = MasterKey.generate();
    Backup backup = backup(false, PATIENT);
    Path file = work.resolve("download");
    try (InputStream content = backup.content()) {
      assertEquals(backup.sizeBytes(), Files.copy(content, file));
    }

    assertEquals(Optional.of(master.id()), EncryptedBackup.claimedMasterKey(file));
    try (InputStream decrypted = new EncryptedBackup(file, BackupKey.of(master)).open()) {
      assertArrayEquals(bytes, decrypted.readAllBytes());
    }
    assertEquals(List.of(false), reported);
  }

  @Test
  void plaintextIsReportedOnlyIfTheClusterIsEncrypted() throws IOException {
    backup(true, PATIENT).content().close();
    master = MasterKey.generate();
    try (InputStream content = backup(true, PATIENT).content()) {
      assertArrayEquals(bytes, content.readAllBytes());
    }
    assertEquals(List.of(false, true), reported);
  }

  @Test
  void aFileIsEncryptedWithTheConfiguredKeyOrElseTheMasterKey() throws IOException {
    master = MasterKey.generate();
    MasterKey configured = MasterKey.generate();
    Path file = work.resolve("scheduled");

    assertDoesNotThrow(() -> service.write(file, null));
    assertEquals(Optional.of(master.id()), EncryptedBackup.claimedMasterKey(file));
    assertDoesNotThrow(() -> service.write(file, BackupKey.of(configured)));
    assertEquals(Optional.of(configured.id()), EncryptedBackup.claimedMasterKey(file));
  }

  @Test
  void aClientReceivesBytesDuringASortAndEndsItByDisconnecting() throws IOException {
    master = MasterKey.generate();
    sorting = true;
    try (InputStream content = download(PATIENT)) {
      assertEquals(1, content.read(new byte[100]));
    }
    await().until(() -> open.get() == 0);
  }

  @Test
  void anInterruptEndsTheSortOfAScheduledBackup() {
    master = MasterKey.generate();
    sorting = true;
    Thread writer =
        Thread.ofPlatform()
            .unstarted(() -> {
              try {
                var _ = service.write(work.resolve("scheduled"), null);
              } catch (IOException | UncheckedIOException _) {
                broken = true;
              }
            });
    writer.start();
    await().until(() -> work.resolve("scheduled.tmp").toFile().length() > 100);
    writer.interrupt();
    await().until(() -> broken && open.get() == 0);
  }

  @Test
  void aSortThatWouldUseTheDiskReserveIsRefused() throws IOException {
    reserveBytes = work.toFile().getTotalSpace();
    download(PATIENT).close(); // It needs no sort.

    temporaryBytes = 3 << 20;
    Problem refusal = problemOf(() -> service.backup(RequestContext.ofNode(), false));
    assertEquals(Problem.Code.BACKUP_FAILED, refusal.code());
    assertTrue(refusal.toString().contains("needs 3 MiB"), refusal.toString());
    assertThrows(IOException.class, () -> service.write(work.resolve("scheduled"), null));
    await().until(() -> open.get() == 0);
  }

  @Test
  void twoSortsDoNotCountOnTheSameDiskSpace() throws IOException {
    temporaryBytes = work.toFile().getUsableSpace() / 10 * 7;
    try (InputStream _ = download(PATIENT)) {
      assertEquals(
          Problem.Code.BACKUP_FAILED,
          problemOf(() -> service.backup(RequestContext.ofNode(), false)).code());
    }
    await().until(() -> open.get() == 0);
    download(PATIENT).close();
  }

  private InputStream download(Duration stallMax) {
    return backup(false, stallMax).content();
  }

  private Backup backup(boolean plaintext, Duration stallMax) {
    return service.backup(RequestContext.ofNode(), plaintext, stallMax);
  }

  private final class FakeBackup implements LogicalBackup {

    FakeBackup() {
      open.incrementAndGet();
    }

    @Override
    public String clusterId() {
      return "cluster";
    }

    @Override
    public LogPosition applied() {
      return new LogPosition(1, 2);
    }

    @Override
    public @Nullable MasterKey masterKey() {
      return master;
    }

    @Override
    public long sizeBytes() {
      return bytes.length;
    }

    @Override
    public long temporaryBytes() {
      return temporaryBytes;
    }

    @Override
    public SnapshotSummary writeTo(OutputStream out) throws IOException {
      out.write(bytes, 0, 100);
      while (sorting) {
        out.flush();
        Thread.yield();
      }
      out.write(bytes, 100, bytes.length - 100);
      if (broken) {
        throw new IOException("the disk failed");
      }
      return new SnapshotSummary(clusterId(), 1, applied(), 0, sizeBytes(), "");
    }

    @Override
    public void close() {
      open.decrementAndGet();
    }
  }
}
