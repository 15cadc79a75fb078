package io.tidemark.replica;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.replica.live.StoreFactory;
import io.tidemark.replica.ratis.Member;
import io.tidemark.replica.ratis.Proposal;
import io.tidemark.replica.ratis.TestCluster;
import io.tidemark.replica.snapshot.SnapshotBounds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Encrypts real Raft members, changes their keys, and searches their files. */
@Tag("slow")
final class EncryptionKeyChangeTest {
  private static final String MARKER = "a-process-nonce-that-is-secret";

  /** Ordinary snapshots never purge this log. */
  private static final SnapshotBounds BOUNDS =
      new SnapshotBounds(20, Long.MAX_VALUE, 10_000, 1 << 30);

  private final MasterKey master = MasterKey.generate();
  private final MasterKey nextMaster = MasterKey.generate();

  @TempDir Path home;
  private TestCluster cluster;
  private IncarnationNumber incarnation;

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void aNewClusterIsEncryptedFromItsFirstEntry() throws Exception {
    start(1, master);

    assertEquals(List.of(), filesWithMarker());
    assertEquals(1, record().generation());

    WrappedKey key = record().key();
    restart(cluster.only());
    assertEquals(key, record().key());
    finishKeyChange();
    assertEquals(List.of(), filesWithMarker());
  }

  @Test
  void aClearClusterStaysClearUntilItsKeyIsSet() throws Exception {
    start(1);
    cluster.only().useKeys(master);
    restart(cluster.only());
    propose(new EncryptionCommand.PadLog(0));
    assertTrue(cluster.only().machine().keyStatus().clearData());
    assertFalse(filesWithMarker().isEmpty());

    propose(new EncryptionCommand.ChangeKey(0, DataKey.generate(master).wrapped()));
    assertTrue(cluster.only().machine().keyStatus().clearData());
    finishKeyChange();

    assertEquals(List.of(), filesWithMarker());
  }

  @Test
  void aKeyChangeSurvivesARestartAtEveryStep() throws Exception {
    start(1, master);
    propose(new EncryptionCommand.ChangeKey(1, DataKey.generate(master).wrapped()));

    for (int steps = 1; !isDone(); steps++) {
      assertTrue(steps < 20, () -> cluster.only().machine().keyStatus().pending());
      restart(cluster.only());
      for (int i = 0; i < steps * steps; i++) {
        step();
      }
    }

    assertEquals(Set.of(record().key()), cluster.only().machine().keyStatus().inUse());
    assertTrue(cluster.only().hasNamespace("filler-99"));
  }

  @Test
  void theFormerMasterKeyIsNotNeededOnceItsRotationIsDone() throws Exception {
    start(1, master);
    Member member = cluster.only();
    MasterKeys former = () -> List.of(master);
    member.useKeys(nextMaster, master);
    propose(
        new EncryptionCommand.ChangeKey(
            1, former.unwrap(record().key()).wrappedBy(nextMaster).wrapped()));
    assertEquals(2, member.machine().keyStatus().inUse().size());
    finishKeyChange();

    member.useKeys(nextMaster);
    // A snapshot during the next rewrite is still under the old data key.
    propose(new EncryptionCommand.ChangeKey(2, DataKey.generate(nextMaster).wrapped()));
    member.machine().takeSnapshotNow().get();
    restart(member);
    assertTrue(member.hasNamespace("filler-99"));

    member.useKeys(master);
    assertThrows(Exception.class, () -> restart(member));
    assertEquals(List.of(Fault.Cause.KEY_MISSING), member.faults().causes());
  }

  @Test
  void allMembersReplaceTheirClearFilesAndKeepTheSameState() throws Exception {
    start(3);
    cluster.members().forEach(member -> member.useKeys(master));

    propose(new EncryptionCommand.ChangeKey(0, DataKey.generate(master).wrapped()));
    finishKeyChange();

    cluster.awaitEqual();
    assertEquals(List.of(), filesWithMarker());
  }

  private void start(int size, MasterKey... keys) throws Exception {
    cluster = new TestCluster(home, size).ledBy(1);
    for (Member member : cluster.members()) {
      member.useStores(StoreFactory.hybrid(1 << 28));
      member.useKeys(keys);
      member.start(cluster.group(), BOUNDS);
    }
    for (Member member : cluster.members().reversed()) {
      Command register = TestCommands.registerIncarnation(MARKER);
      Reply reply =
          cluster
              .propose(
                  new Entry(
                      List.of(
                          Proposal.envelope(member.name(), IncarnationNumber.NONE, "", register))))
              .getFirst();
      incarnation = ((IncarnationOutcome.IncarnationRegistered) reply.outcome()).number();
    }
    cluster.propose(Proposal.fillers(incarnation, 100));
  }

  private void restart(Member member) throws Exception {
    member.stop();
    member.start(cluster.group(), BOUNDS);
    cluster.leader();
  }

  private void propose(Command command) throws Exception {
    Reply reply =
        cluster
            .propose(new Entry(List.of(Proposal.envelope("n1", incarnation, "", command))))
            .getFirst();
    assertFalse(reply.outcome() instanceof Outcome.Rejected, reply::toString);
  }

  private EncryptionRecord record() {
    EncryptionRecord record = cluster.leader().machine().read(EncryptionRecord::of);
    assertNotNull(record);
    return record;
  }

  /** Does what a node does once a second. */
  private void step() throws Exception {
    for (Member member : running()) {
      DataKeyStatus.Need need = member.machine().advanceKeyChange();
      if (need != DataKeyStatus.Need.NOTHING) {
        propose(new EncryptionCommand.PadLog(need == DataKeyStatus.Need.PADDING ? 1_000 : 0));
      }
      assertEquals(List.of(), member.faults().all());
    }
  }

  private boolean isDone() {
    WrappedKey key = record().key();
    return running().stream()
        .map(member -> member.machine().keyStatus())
        .allMatch(status ->
            key.equals(status.current()) && status.pending().isEmpty() && !status.clearData());
  }

  private void finishKeyChange() {
    await()
        .pollInterval(Duration.ofMillis(20))
        .atMost(TestCluster.PATIENCE)
        .untilAsserted(() -> {
          step();
          assertTrue(
              isDone(),
              () ->
                  running().stream()
                      .map(member -> member.machine().keyStatus())
                      .toList()
                      .toString());
        });
  }

  private List<Member> running() {
    return cluster.members().stream().filter(Member::isRunning).toList();
  }

  /** Searches again if a member deletes or renames a file meanwhile, so that none is missed. */
  private List<Path> filesWithMarker() {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(TestCluster.PATIENCE)
        .ignoreException(NoSuchFileException.class)
        .until(this::searchForMarker, _ -> true);
  }

  private List<Path> searchForMarker() throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(MARKER)) {
          found.add(file);
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return found;
  }
}
