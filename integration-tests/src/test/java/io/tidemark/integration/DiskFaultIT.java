package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The disk of one node fails: that node reports it and exits, and the others keep serving. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class DiskFaultIT {
  private static final long SEED = Long.getLong("tidemark.test.seed", System.nanoTime());
  private static final int FAILED = 1;
  private static final int LOG_FAILED = 70;
  private static final int SNAPSHOT_BROKEN = 72;
  private static final int STORE_FAILED = 73;
  private static final int DOCUMENTS = 150;

  @AutoClose private final RealCluster cluster = RealCluster.of(3);
  private final Load load = Load.paced();
  private final Random random = new Random(SEED);

  @BeforeEach
  void start() {
    cluster
        .nodes()
        .forEach(node -> node.flags().addAll(List.of("--limit", "snapshot_entries=100")));
    cluster.startAll();
    cluster.awaitAllReady();
    cluster.putNamespaces();
  }

  @AfterEach
  void noIdWasIssuedTwice() {
    load.close();
    assertEquals(List.of(), load.violations());
  }

  @Test
  void aFullLogDiskHaltsTheNodeUntilThereIsSpace() throws IOException {
    requireMounts();
    RealNode victim = follower();
    loadOthers(victim);
    victim.kill();
    try (SmallDisk disk = SmallDisk.inMemory(victim.dataDir().resolve("raft"), 24)) {
      cutPadding(victim);
      disk.fillUpTo(64 << 10);
      cluster.start(victim);
      assertEquals(LOG_FAILED, victim.process().exitCode(), victim::logText);
      assertHalt(victim, "No space left on device");
      othersServe(victim);

      disk.free();
      cluster.start(victim);
      victim.awaitReady(RealCluster.PATIENCE);
      victim.issue(IdKind.SEQUENCE);
      victim.kill();
    }
  }

  @Test
  void aFullStoreDiskHaltsTheNodeUntilThereIsSpace() {
    requireMounts();
    RealNode victim = follower();
    loadOthers(victim);
    victim.kill();
    try (SmallDisk disk = SmallDisk.inMemory(victim.dataDir().resolve("replica"), 24)) {
      disk.fillUpTo(80 << 10);
      cluster.start(victim);
      // Issuing IDs doesn't make the state grow, so this adds rows until the rest is used up.
      RealNode other = cluster.others(victim).getFirst();
      for (int i = 0; i < 2_000 && victim.isAlive(); i++) {
        other.put("/v1/namespaces/filler-" + i, "{\"kind\":\"sequence\"}");
      }
      assertEquals(STORE_FAILED, victim.process().exitCode(), victim::logText);
      // Either store may fail first, and LMDB reports a partial write as an I/O error.
      assertHalt(victim, "replica/live");
      othersServe(victim);

      disk.free();
      cluster.start(victim);
      victim.awaitReady(RealCluster.PATIENCE);
      victim.issue(IdKind.SEQUENCE);
      victim.kill();
    }
  }

  @Test
  void aReadOnlyDiskHaltsTheNodeUntilItIsRepaired() {
    requireMounts();
    RealNode victim = follower();
    victim.kill();
    try (SmallDisk disk = SmallDisk.ext4(victim.dataDir(), 96)) {
      cluster.start(victim);
      victim.awaitReady(RealCluster.PATIENCE);
      loadOthers(victim);

      disk.fail();
      int code = victim.process().exitCode();
      assertTrue(code == LOG_FAILED || code == STORE_FAILED, victim::logText);
      assertHalt(victim, "Read-only file system");
      othersServe(victim);

      cluster.start(victim);
      assertEquals(FAILED, victim.process().exitCode(), victim::logText);
      assertTrue(lastLine(victim).contains("Read-only file system"), lastLine(victim));

      disk.repair();
      cluster.start(victim);
      victim.awaitReady(RealCluster.PATIENCE);
      victim.issue(IdKind.SEQUENCE);
      victim.kill();
    }
  }

  @Test
  void aDamagedFileIsReportedInOneLineWithItsExitCode() throws IOException {
    RealNode victim = follower();
    loadOthers(victim);
    Awaitility.await("a snapshot")
        .atMost(RealCluster.PATIENCE)
        .until(() -> !files(victim, "replica/snapshots/snapshot.*").isEmpty());
    victim.kill();
    damaged(victim, "raft/[^/]+/current/log_inprogress_\\d+", LOG_FAILED);
    damaged(victim, "raft/[^/]+/current/raft-meta", LOG_FAILED);
    damaged(victim, "raft/[^/]+/current/raft-meta.conf", SNAPSHOT_BROKEN);
    damaged(victim, "replica/snapshots/snapshot.*", SNAPSHOT_BROKEN);
    damaged(victim, "replica/witness", SNAPSHOT_BROKEN);
    damaged(victim, "identity", FAILED);
    damaged(victim, "sightings", FAILED);
    othersServe(victim);
    cluster.start(victim);
    victim.awaitReady(RealCluster.PATIENCE);
    victim.issue(IdKind.SEQUENCE);
  }

  @Test
  void aDamagedCheckpointHaltsTheNodeAndEveryDocumentKeepsItsNumber() throws IOException {
    cluster.put("invoices", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
    RealNode victim = follower();
    List<String> numbers = documents(victim);
    Answer taken =
        victim.call(
            "POST", "/v1/cluster/members/%s/snapshot".formatted(victim.name()), Map.of(), "");
    assertTrue(taken.ok(), taken::toString);
    victim.kill();

    Path checkpoints = victim.dataDir().resolve("replica/checkpoints");
    Path snapshot =
        Collections.max(
            files(victim, "replica/snapshots/snapshot.*"),
            Comparator.comparingLong(
                file -> Long.parseLong(file.toString().replaceAll(".*_", ""))));
    String id = SnapshotFile.claimedManifest(snapshot).orElseThrow();
    Manifest manifest = Manifest.read(checkpoints, id);
    Path sst = checkpoints.resolve(storedName(manifest, ".*\\.sst"));
    // A start doesn't read SST files, so it takes the scrub to find a flipped bit in any of them.
    victim
        .variables()
        .put("TIDEMARK_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Dtidemark.scrub.delay.seconds=0");
    for (Path file :
        List.of(
            checkpoints.resolve(Manifest.storedName(id)),
            checkpoints.resolve(storedName(manifest, "MANIFEST-.*")),
            sst)) {
      byte[] before = Files.readAllBytes(file);
      Files.write(file, Arrays.copyOf(before, before.length / 2));
      assertHaltsFor(victim, file);
      Files.delete(file);
      assertHaltsFor(victim, file);
      byte[] flipped = before.clone();
      flipped[flipped.length / 2] ^= 0x10;
      Files.write(file, flipped);
      if (file.equals(sst)) {
        // A read may find it first, and knows the file by another name.
        cluster.start(victim);
        assertEquals(SNAPSHOT_BROKEN, victim.process().exitCode(), victim::logText);
        assertTrue(lastLine(victim).contains(".sst"), lastLine(victim));
      } else {
        assertHaltsFor(victim, file);
        Files.write(file, before);
      }
    }

    victim.wipe();
    cluster.startJoining(victim);
    cluster.run("member", "rejoin", victim.name(), "--yes");
    victim.awaitReady(RealCluster.PATIENCE);
    cluster.run("cluster", "transfer-leader", victim.name());
    assertEquals(numbers, documents(victim));
  }

  @Test
  void aLiveStoreThatIsCorruptedOnDiskIsNeverTrusted() throws IOException {
    System.out.println("DiskFaultIT seed " + SEED);
    RealNode victim = follower();
    load.singles(victim, IdKind.SEQUENCE, 1);
    load.expectDeath(victim);
    loadOthers(victim);
    Path store = files(victim, "replica/live/\\d+/data.mdb").getLast();
    try (RandomAccessFile file = new RandomAccessFile(store.toFile(), "rw")) {
      for (int flips = 0; flips < 5_000 && victim.isAlive(); flips++) {
        flip(file, random.nextLong(file.length()));
      }
    }
    load.awaitMore(cluster.others(victim).getFirst(), 200);
    System.out.println(
        victim.isAlive() ? "goes on" : "ended with code " + victim.process().exitCode());
    victim.kill();
    cluster.start(victim);
    victim.awaitReady(RealCluster.PATIENCE);
    victim.issue(IdKind.SEQUENCE);
  }

  /** Returns the numbers of always the same documents. */
  private static List<String> documents(RealNode node) {
    List<String> numbers = new ArrayList<>();
    for (int i = 0; i < DOCUMENTS; i++) {
      Answer issued =
          node.generate("{\"namespace\":\"invoices\",\"ref\":\"order-%d\"}".formatted(i));
      assertTrue(issued.ok(), issued::toString);
      numbers.add(issued.json().required("id").asString());
    }
    return numbers;
  }

  private static String storedName(Manifest manifest, String name) {
    return manifest.files().stream()
        .filter(file -> file.name().matches(name))
        .findFirst()
        .orElseThrow()
        .storedName();
  }

  private void assertHaltsFor(RealNode node, Path file) {
    cluster.start(node);
    assertEquals(SNAPSHOT_BROKEN, node.process().exitCode(), () -> file + "\n" + node.logText());
    assertTrue(lastLine(node).contains(file.getFileName().toString()), lastLine(node));
    System.out.println(lastLine(node));
  }

  private RealNode follower() {
    return cluster.others(cluster.awaitLeader()).getFirst();
  }

  private void loadOthers(RealNode victim) {
    for (RealNode other : cluster.others(victim)) {
      load.singles(other, IdKind.SEQUENCE, 1).singles(other, IdKind.MONOTONIC, 1);
    }
    load.start();
    cluster.others(victim).forEach(other -> load.awaitMore(other, 300));
  }

  private void othersServe(RealNode victim) {
    for (RealNode other : cluster.others(victim)) {
      load.awaitMore(other, 300);
      assertEquals(List.of(), load.of(other).failures(), other + " failed requests");
    }
  }

  /** Flips a byte in the middle; the file is as it was afterwards. */
  private void damaged(RealNode victim, String path, int exitCode) throws IOException {
    Path file = files(victim, path).getLast();
    byte[] before = Files.readAllBytes(file);
    int live = before.length;
    while (before[live - 1] == 0) {
      live--;
    }
    try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
      flip(opened, path.contains("raft-meta") ? live - 1 : live / 2);
      if (path.endsWith("raft-meta")) {
        opened.setLength(live / 2);
      }
    }
    cluster.start(victim);
    assertEquals(exitCode, victim.process().exitCode(), () -> file + "\n" + victim.logText());
    assertTrue(lastLine(victim).contains(file.getFileName().toString()), lastLine(victim));
    System.out.println(lastLine(victim));
    Files.write(file, before);
  }

  /** Otherwise the node would reuse the space that it frees at startup. */
  private static void cutPadding(RealNode victim) throws IOException {
    Path file = files(victim, "raft/[^/]+/current/log_inprogress_\\d+").getLast();
    byte[] bytes = Files.readAllBytes(file);
    int live = bytes.length;
    while (live > 0 && bytes[live - 1] == 0) {
      live--;
    }
    // An entry may end in zeros: the node truncates a torn tail itself.
    try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
      opened.setLength(Math.min(bytes.length, live + 16));
    }
  }

  private static void flip(RandomAccessFile file, long at) throws IOException {
    file.seek(at);
    int before = file.read();
    file.seek(at);
    file.write(before ^ 0x10);
  }

  private static void assertHalt(RealNode node, String reason) {
    assertTrue(
        node.logText().lines().anyMatch(line -> line.contains("halting") && line.contains(reason)),
        node::logText);
  }

  /** Uses the node's output, without the stack traces below an event. */
  private static String lastLine(RealNode node) {
    return node.logText()
        .lines()
        .filter(line -> line.startsWith("tidemark server: ") || line.contains("halting ("))
        .reduce((first, second) -> second)
        .orElse("");
  }

  /** Files of a node, sorted by name. */
  private static List<Path> files(RealNode node, String path) {
    Pattern pattern = Pattern.compile(path);
    try (Stream<Path> files = Files.walk(node.dataDir())) {
      return files
          .filter(file -> pattern.matcher(node.dataDir().relativize(file).toString()).matches())
          .sorted(Comparator.comparing(Path::toString))
          .toList();
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof NoSuchFileException) {
        return files(node, path); // The running node has just deleted a file.
      }
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void requireMounts() {
    boolean possible = SmallDisk.isPossible();
    if (!possible) {
      System.out.println("SKIPPED: file systems can be mounted by root only");
    }
    Assumptions.assumeTrue(possible, "file systems can be mounted by root only");
  }
}
