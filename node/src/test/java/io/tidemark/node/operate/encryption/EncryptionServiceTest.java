package io.tidemark.node.operate.encryption;

import static io.tidemark.node.cluster.peer.FakePeers.N1;
import static io.tidemark.node.cluster.peer.FakePeers.N2;
import static io.tidemark.node.issue.TestingNode.problem;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.encryption.EncryptionCommand.ChangeKey;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.cluster.peer.EncryptionKeyReport;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.ReadGate;
import io.tidemark.node.operate.encryption.EncryptionService.KeyKind;
import io.tidemark.node.operate.encryption.EncryptionService.Status;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import io.tidemark.node.recovery.archive.admin.FakeArchiveControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The service runs on n1. Members follow a change only when the test says so. */
final class EncryptionServiceTest {
  private ArchiveService.Status archive =
      new ArchiveService.Status(ArchiveMode.OFF, null, false, false, 0, null);

  private static final RequestContext CONTEXT = RequestContext.ofNode();
  private static final MasterKey OLD = MasterKey.generate();
  private static final MasterKey NEW = MasterKey.generate();
  private static final long MIB = 1 << 20;

  private final FakeMember n1 = new FakeMember();
  private final FakeMember n2 = new FakeMember();
  private final RegisteredLog node = RegisteredLog.atLevel(FeatureLevel.LATEST);

  private static final class FakeMember {
    List<MasterKey> file = List.of(OLD);
    List<MasterKey> loaded = file;
    List<WrappedKey> inUse = List.of();
    @Nullable WrappedKey current;
    String pending = "";
    String reloadFailure = "";
    long usableBytes = 30 * MIB;
    boolean down;

    Optional<EncryptionKeyReport> report(boolean reload) {
      loaded = reload ? file : loaded;
      List<String> ids = loaded.stream().map(MasterKey::id).toList();
      return down
          ? Optional.empty()
          : Optional.of(
              new EncryptionKeyReport(
                  current,
                  inUse,
                  current == null,
                  pending,
                  ids,
                  reloadFailure,
                  20 * MIB,
                  usableBytes,
                  100 * MIB));
    }

    void follow(WrappedKey key) {
      current = key;
      inUse = List.of(key);
      pending = "";
    }
  }

  @Test
  void enablingIsCompleteOnlyWhenEveryMemberHasFollowed() {
    Status enabled = service().enable(CONTEXT);
    assertEquals(OLD.id(), key().masterKeyId());
    assertFalse(enabled.isComplete());
    n1.follow(key());
    assertFalse(status().isComplete());
    assertTrue(status().hasClearData());
    n2.follow(key());
    assertTrue(status().isComplete());
    assertFalse(status().hasClearData());
    n2.down = true;
    assertFalse(status().isComplete());
  }

  @Test
  void enablingAgainChangesNothingEvenIfAMemberIsDown() {
    WrappedKey key = encrypted();
    n2.down = true;
    assertEquals(key, service().enable(CONTEXT).key());
    assertEquals(1, changes());
  }

  @Test
  void aRetryIsNotToldOfAKeyChangeThatTheArchiveMayLack() {
    node.proposer().propose(new ArchiveCommand.Enable("a"), CONTEXT).join();
    node.proposer().propose(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false), CONTEXT).join();
    WrappedKey key = encrypted();
    node.log().loseArchive();
    assertEquals(Code.ARCHIVE_UNAVAILABLE, problemOf(() -> service().enable(CONTEXT)).code());
    assertEquals(
        Code.ARCHIVE_UNAVAILABLE,
        problemOf(() -> service().rotate(CONTEXT, KeyKind.MASTER, NEW.id())).code());
    assertEquals(key, status().key());
  }

  @Test
  void aSilentMemberPreventsEnabling() {
    n2.down = true;
    assertEnableRefused(Code.MEMBER_NOT_READY, "n2 did not report its keys");
  }

  @Test
  void aKeyThatWasRemovedFromAMembersFileDoesNotCount() {
    n2.file = List.of(NEW);
    assertEnableRefused(Code.MEMBER_UNFIT, "n2 lacks master key " + OLD.id());
  }

  @Test
  void aRefusalNamesEveryObstacle() {
    n1.file = List.of();
    n2.reloadFailure = "the command failed";
    assertEnableRefused(Code.MEMBER_UNFIT, "n1 has no master key");
    assertEnableRefused(Code.MEMBER_UNFIT, "n2 can't read its master keys: the command failed");
  }

  @Test
  void aNewDataKeyNeedsRoomForTheCopyAndTheReserve() {
    n2.usableBytes = 29 * MIB;
    assertEnableRefused(Code.MEMBER_UNFIT, "n2 has 29 MiB of free disk space but needs 30 MiB");
  }

  @Test
  void aClusterThatIsNotEncryptedHasNothingToRotate() {
    assertRefused(
        () -> rotate(KeyKind.DATA), Code.ENCRYPTION_CONFLICT, "tidemark encryption enable");
  }

  @Test
  void aNewMasterKeyWrapsTheSameDataKeyAndNeedsNoRoom() {
    WrappedKey before = encrypted();
    giveNewKey();
    n2.usableBytes = 0;
    rotate(KeyKind.MASTER);
    assertEquals(NEW.id(), key().masterKeyId());
    assertEquals(before.dataKeyId(), key().dataKeyId());
    assertRefused(() -> rotate(KeyKind.MASTER), Code.ENCRYPTION_CONFLICT, "put a new key first");
  }

  @Test
  void aFormerMasterKeyCanBeDestroyedOnlyWhenEveryMemberIsKnownToBeDone() {
    encrypted();
    giveNewKey();
    rotate(KeyKind.MASTER);
    n1.follow(key());
    assertEquals(List.of(), status().destroyableMasterKeys());
    n2.follow(key());
    n2.pending = "replacing old log segments";
    assertEquals(List.of(), status().destroyableMasterKeys());
    n2.follow(key());
    assertEquals(List.of(OLD.id()), status().destroyableMasterKeys());
    n2.down = true;
    assertEquals(List.of(), status().destroyableMasterKeys());
  }

  @Test
  void aFormerMasterKeyIsKeptWhileTheArchiveMayNeedIt() {
    completeRotation();
    assertEquals(List.of(), destroyableWith(null));
    FakeArchiveControl writer = new FakeArchiveControl();
    writer.masterKeys = List.of(OLD.id(), NEW.id());
    assertEquals(List.of(), destroyableWith(writer.status()));
    // No base names a key that was replaced quickly, but the entries after an older base need it.
    writer.masterKeys = List.of(MasterKey.generate().id(), NEW.id());
    assertEquals(List.of(), destroyableWith(writer.status()));
    writer.masterKeys = List.of(NEW.id());
    assertEquals(List.of(OLD.id()), destroyableWith(writer.status()));
  }

  @Test
  void aFormerMasterKeyIsKeptUnlessTheWriterKnowsAllKeys() {
    completeRotation();
    FakeArchiveControl writer = new FakeArchiveControl();
    writer.masterKeys = List.of(NEW.id());
    writer.masterKeysComplete = false;
    assertEquals(List.of(), destroyableWith(writer.status()));
    writer.masterKeysComplete = null;
    assertEquals(List.of(), destroyableWith(writer.status()));
  }

  @Test
  void aFormerMasterKeyIsKeptForADisabledArchive() {
    ArchiveService archives =
        new ArchiveService(
            new ClientCommands(node.proposer(), node.tracker()),
            new ClusterState(node, node.log(), node.tracker()),
            new FakeArchiveControl(),
            node.ticker());
    assertFalse(archives.status().everEnabled());
    archives.enable(CONTEXT, ArchiveMode.ASYNC);
    completeRotation();
    archive = archives.setMode(CONTEXT, ArchiveMode.OFF, true);
    assertEquals(ArchiveMode.OFF, archive.mode());
    assertEquals(List.of(), status().destroyableMasterKeys());
  }

  private void completeRotation() {
    encrypted();
    giveNewKey();
    rotate(KeyKind.MASTER);
    n1.follow(key());
    n2.follow(key());
  }

  private List<String> destroyableWith(@Nullable ArchiveStatus writer) {
    archive = new ArchiveService.Status(ArchiveMode.ASYNC, null, true, false, 0, writer);
    return status().destroyableMasterKeys();
  }

  @Test
  void aNewDataKeyKeepsTheMasterKeyAndTheNextOneIsNotDestroyable() {
    WrappedKey before = encrypted();
    giveNewKey();
    rotate(KeyKind.DATA);
    assertEquals(OLD.id(), key().masterKeyId());
    assertNotEquals(before.dataKeyId(), key().dataKeyId());
    n1.follow(key());
    n2.follow(key());
    assertEquals(List.of(), status().destroyableMasterKeys());
  }

  @Test
  void everyMemberMustListTheNewMasterKeyFirstAndKeepTheOldOne() {
    encrypted();
    giveNewKey();
    n2.file = List.of(OLD, NEW);
    assertRefused(
        () -> rotate(KeyKind.MASTER), Code.MEMBER_UNFIT, "put the new key first on every node");
    n2.file = List.of(NEW);
    assertRefused(
        () -> rotate(KeyKind.MASTER), Code.MEMBER_UNFIT, "n2 lacks master key " + OLD.id());
    assertEquals(1, changes());
  }

  @Test
  void neitherALostReplyNorARetryRotatesTwice() {
    String replaced = encrypted().dataKeyId();
    node.log().next(Fate.LOSE_REPLY);
    service().rotate(CONTEXT, KeyKind.DATA, replaced);
    assertRefused(
        () -> service().rotate(CONTEXT, KeyKind.DATA, replaced),
        Code.PRECONDITION_FAILED,
        "a retry");
    assertEquals(2, record().generation());
  }

  @Test
  void aRotationWithAnUnknownOutcomeIsRetryableOnlyIfItNamesTheKey() {
    String replaced = encrypted().dataKeyId();
    assertFalse(undecidedRotation(null).retryable());
    assertTrue(undecidedRotation(replaced).retryable());
  }

  private Problem undecidedRotation(@Nullable String replaces) {
    node.log()
        .always(() -> {
          node.ticker().advanceMillis(NodeLimits.DEFAULT.get(Limit.CHANGE_MILLIS_MAX));
          return Fate.LOSE_ENTRY;
        });
    Problem problem = problemOf(() -> service().rotate(CONTEXT, KeyKind.DATA, replaces));
    assertEquals(Problem.Effect.UNKNOWN, problem.effect());
    return problem;
  }

  private WrappedKey encrypted() {
    service().enable(CONTEXT);
    n1.follow(key());
    n2.follow(key());
    return key();
  }

  private void giveNewKey() {
    n1.file = List.of(NEW, OLD);
    n2.file = n1.file;
  }

  private void assertEnableRefused(Code code, String reason) {
    assertRefused(() -> service().enable(CONTEXT), code, reason);
    assertEquals(0, changes());
  }

  private static void assertRefused(Executable call, Code code, String reason) {
    Problem problem = problemOf(call);
    assertEquals(code, problem.code());
    assertTrue(problem.detail().contains(reason), problem::detail);
  }

  private Status rotate(KeyKind kind) {
    return service().rotate(CONTEXT, kind, null);
  }

  private Status status() {
    return service().status();
  }

  private int changes() {
    return node.log().submitted(ChangeKey.class).size();
  }

  private WrappedKey key() {
    return record().key();
  }

  private EncryptionRecord record() {
    return node.read(view -> Objects.requireNonNull(EncryptionRecord.of(view)));
  }

  private EncryptionService service() {
    FakePeers peers = new FakePeers();
    peers.keyReports =
        reload -> new TreeMap<>(Map.of(N1, n1.report(reload), N2, n2.report(reload)));
    return new EncryptionService(
        new ClientCommands(node.proposer(), node.tracker()),
        new ClusterState(node, node.log(), node.tracker())
            .behind(new ReadGate(node), node.proposer()),
        peers,
        () -> n1.loaded,
        diskBytes -> diskBytes / 10,
        () -> archive);
  }
}
