package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Principal;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.process.LevelAnnouncement;
import io.tidemark.node.cluster.process.Registration;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.RecordedFaults;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.TestingScheduler;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class AccessBootstrapTest {

  private static final long PASSED_MILLIS = 10_000;
  private static final Path FILE = Path.of("root.key");

  private final TestingScheduler scheduler = new TestingScheduler();
  private final ApiKeyText key = ApiKeyGenerator.forNewCluster(new SecureRandom());
  private final RootKey root = new RootKey(key.id(), key.hash());

  /** A founding node's connection to the shared cluster. */
  private record Founder(FakeLog log, Proposer proposer, AccessBootstrap bootstrap) {}

  private Founder founder(FakeLog log, String name, @Nullable RootKey configured) {
    return node(log, name, configured, null);
  }

  private Founder node(
      FakeLog log, String name, @Nullable RootKey configured, @Nullable Path file) {
    Proposer proposer =
        new Proposer(
            log,
            new NodeName(name),
            new TestingClock(),
            new TestingTicker(),
            NodeLimits.DEFAULT,
            new RecordedFaults(),
            1,
            BatchTimer.IMMEDIATE);
    return new Founder(
        log,
        proposer,
        new AccessBootstrap(new NodeName(name), configured, file, proposer, state(log), scheduler));
  }

  private static StateReader state(FakeLog log) {
    return log.store()::read;
  }

  private void register(Founder founder, String process) {
    new Registration(
            founder.proposer(),
            scheduler,
            process,
            new ClusterSecret("ab".repeat(32)),
            LevelAnnouncement.LATEST)
        .start()
        .join();
  }

  @Test
  void accessIsEnforcedOnceAllFoundersHaveRegistered() {
    FakeLog log = new FakeLog(new TestingTicker(), "n1", "n2");
    Founder first = founder(log, "n1", root);
    Founder second = founder(log.sharing(), "n2", root);
    register(first, "process-1");
    CompletableFuture<Void> founded = first.bootstrap().start();
    scheduler.passMillis(PASSED_MILLIS);
    assertFalse(founded.isDone());
    assertFalse(first.bootstrap().isDone());
    assertEquals(List.of(), log.submitted(AccessCommand.BootstrapAccess.class));

    register(second, "process-2");
    scheduler.passMillis(PASSED_MILLIS);
    assertTrue(founded.isDone());
    assertTrue(second.bootstrap().isDone());
    AccessRecord access = state(log).read(AccessRecord::of);
    assertEquals(AccessMode.ENFORCE, access.mode());
    assertEquals(List.of(key.id()), access.roots());
    second.bootstrap().start().join();
    assertEquals(List.of(), second.log().submitted(AccessCommand.BootstrapAccess.class));
  }

  @Test
  void aLostProposalIsRetriedAndAppliedOnce() {
    FakeLog log = new FakeLog(new TestingTicker(), "n1");
    Founder founder = founder(log, "n1", root);
    register(founder, "process-1");
    log.next(Fate.REFUSE, Fate.LOSE_ENTRY, Fate.LOSE_REPLY);
    CompletableFuture<Void> founded = founder.bootstrap().start();
    scheduler.passMillis(PASSED_MILLIS);
    assertTrue(founded.isDone());
    AccessRecord access = state(log).read(AccessRecord::of);
    log.commitLate();
    assertEquals(access, state(log).read(AccessRecord::of));
  }

  @Test
  void aNodeWithoutARootKeyDoesNotWait() {
    FakeLog log = new FakeLog(new TestingTicker(), "n1");
    Founder founder = founder(log, "n1", null);
    assertTrue(founder.bootstrap().isDone());
    founder.bootstrap().start().join();
    assertEquals(List.of(), log.submitted());
  }

  @Test
  void aRootKeyFileStopsANodeOfAClusterThatNeverHadARootKey() {
    FakeLog log = new FakeLog(new TestingTicker(), "n1");
    Founder node = node(log, "n1", null, FILE);
    register(node, "process-1");
    CompletableFuture<Void> opened = node.bootstrap().start();
    scheduler.passMillis(PASSED_MILLIS);

    var refusal = assertThrows(StartRefusedException.class, node.bootstrap()::requireEffectiveFile);
    assertTrue(refusal.getMessage().contains("root_key_file root.key"), refusal::getMessage);
    assertFalse(opened.isDone());
    assertFalse(node.bootstrap().isDone());
    assertEquals(AccessRecord.OPEN, state(log).read(AccessRecord::of));
  }

  @Test
  void aNodeThatIsBehindServesOnceItHasTheRootKeyEvenIfAccessWasTurnedOff() throws Exception {
    FakeLog log = new FakeLog(new TestingTicker(), "n1");
    Founder behind = node(log.sharing(), "n2", null, FILE);
    assertFalse(behind.bootstrap().isDone());

    formAndTurnAccessOff(log);
    assertTrue(behind.bootstrap().start().isDone());
    behind.bootstrap().requireEffectiveFile();
    assertEquals(AccessMode.OFF, state(log).read(AccessRecord::of).mode());
  }

  @Test
  void aNodeServesIfTheRootKeyArrivesJustBeforeItWouldStop() throws Exception {
    FakeLog log = new FakeLog(new TestingTicker(), "n1");
    Founder late = node(log.sharing(), "n2", null, FILE);
    CompletableFuture<Void> opened = late.bootstrap().start();

    formAndTurnAccessOff(log);
    late.bootstrap().requireEffectiveFile();
    assertTrue(opened.isDone());
  }

  @Test
  void aRestartedFounderLeavesAccessOff() {
    FakeLog log = new FakeLog(new TestingTicker(), "n1");
    formAndTurnAccessOff(log);
    assertTrue(node(log, "n1", root, FILE).bootstrap().start().isDone());
    assertEquals(AccessMode.OFF, state(log).read(AccessRecord::of).mode());
  }

  @Test
  void aRestoredNodeClosesABackupThatNeverHadKeys() {
    FakeLog old = new FakeLog(new TestingTicker(), "n1");
    register(founder(old, "n1", null), "process-0");
    assertEquals(List.of(key.id()), restoreWithFile(old, null).roots());
  }

  @Test
  void aRestoredNodeClosesABackupWithAccessOffAndHasOnlyTheKeyThatTheRestorePrinted() {
    FakeLog old = new FakeLog(new TestingTicker(), "n1");
    formAndTurnAccessOff(old);
    ApiKeyText printed = ApiKeyGenerator.forNewCluster(new SecureRandom());
    AccessRecord access = restoreWithFile(old, new RootKey(printed.id(), printed.hash()));
    assertEquals(List.of(printed.id()), access.roots());
  }

  private void formAndTurnAccessOff(FakeLog log) {
    Founder founder = founder(log, "n1", root);
    register(founder, "process-0");
    var _ = founder.bootstrap().start();
    scheduler.passMillis(PASSED_MILLIS);
    RequestContext byRoot = new RequestContext(TenantId.DEFAULT, Principal.of(key.id()).text(), "");
    founder.proposer().propose(new AccessCommand.SetAccessMode(AccessMode.OFF), byRoot).join();
  }

  /** Checks that the restored node serves only once access is enforced. */
  private AccessRecord restoreWithFile(FakeLog old, @Nullable RootKey printed) {
    long now = state(old).read(view -> view.cluster().replicatedTimeMillis());
    Restoration restoration =
        new Restoration(
            new UUID(0, 2).toString(),
            1,
            1,
            new Restoration.Cutoff(now, 0),
            printed,
            Restoration.NamespaceBounds.NONE);
    old.store().writeOnly(restoration::applyTo);
    FakeLog log = FakeLog.alone(old.store(), new TestingTicker());
    Founder node = node(log, "n1", root, FILE);
    register(node, "process-1");
    assertFalse(node.bootstrap().isDone());

    CompletableFuture<Void> opened = node.bootstrap().start();
    scheduler.passMillis(PASSED_MILLIS);
    assertTrue(opened.isDone());
    AccessRecord access = state(log).read(AccessRecord::of);
    assertEquals(AccessMode.ENFORCE, access.mode());
    return access;
  }

  @Test
  void aFounderEnforcesAccessUntilTheReplicatedStateDecides() {
    FakeLog log = new FakeLog(new TestingTicker(), "n1");
    assertEquals(AccessMode.ENFORCE, new StoredAccess(state(log), true).access().mode());
    assertEquals(AccessMode.OFF, new StoredAccess(state(log), false).access().mode());
  }
}
