package io.tidemark.node.access;

import static io.tidemark.node.access.FakeAccessState.ACME;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Issued;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.tenant.TenantQuery;
import io.tidemark.node.tenant.TenantService;
import io.tidemark.node.tenant.TenantState;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys and tenants over the real replicated state. */
final class AccessControlServiceTest {
  private static final Grants ISSUER =
      new Grants(List.of(new Grant(Role.ISSUER, List.of(new NamePattern("orders*")))));
  private static final InetAddress HERE = InetAddress.ofLiteral("10.1.2.3");

  @TempDir private Path directory;

  private final TestingNode node = new TestingNode();
  private final FakePeers peers = new FakePeers();
  private final SecureRandom random = new SecureRandom();
  private Authorizer authorizer;
  private AccessControlService service;
  private TenantService tenants;
  private DiskProof proof;
  private RequestContext root;

  @BeforeEach
  void makeRoot() throws IOException {
    StateReader state = stored();
    QuorumRead quorum = new QuorumRead(node.log, node.leaderTracker);
    Supplier<@Nullable Problem> read = () -> quorum.confirm(node.leaderTracker.deadlineNanos());
    authorizer =
        Authorizers.ofMember(
            new StoredAccess(state, false),
            new StoredTokens(state),
            read,
            new FakeAccessState(),
            tenant -> (min, wanted) -> new DailyQuota.Share(0, wanted),
            node.ticker,
            node.clock);
    node.log.onApplied((entry, replies) -> authorizer.renew());
    proof = DiskProof.in(directory, random);
    service =
        new AccessControlService(
            FakePeers.N1,
            new ClientCommands(node.proposer, node.leaderTracker),
            peers,
            new ClusterState(state, node.log, node.leaderTracker),
            authorizer,
            proof,
            random,
            60_000,
            node.clock);
    tenants =
        new TenantService(
            new ClientCommands(node.proposer, node.leaderTracker), node.state, service::inForce);
    root = by(service.resetRootKey(RequestContext.ofNode(), presentedProof()).key());
  }

  private String presentedProof() throws IOException {
    return Files.readString(proof.file());
  }

  private RequestContext by(ApiKeyText key) {
    return new RequestContext(
        authorizer.authenticate(new Credential(key.reveal(), HERE)).orThrow(), "request-1");
  }

  private Issued create(RequestContext context, Grants grants) {
    return service.createKey(context, "shop", grants, List.of(), 0, Optional.empty(), null);
  }

  @Test
  void aKeyResponseListsWhereTheKeyIsInForce() {
    peers.upToDate(FakePeers.N2, FakePeers.N1);
    Propagation inForce = create(root, ISSUER).inForce();
    assertEquals(List.of(FakePeers.N1, FakePeers.N2), inForce.on());
    assertEquals(List.of(FakePeers.N3), inForce.others());
    assertEquals(node.clock.instant().plusSeconds(60), inForce.until());
    peers.upToDate(FakePeers.N1, FakePeers.N2, FakePeers.N3);
    assertNull(create(root, ISSUER).inForce().until());
  }

  @Test
  void aRevokedKeyCanNoLongerMakeChanges() {
    ApiKeyText admin = create(root, new Grants(List.of(new Grant(Role.ADMIN)))).key();
    RequestContext known = by(admin);
    assertDoesNotThrow(() -> create(known, ISSUER));
    assertEquals(admin.id(), service.revokeKey(root, admin.id()).value());
    assertEquals(Problem.Code.NOT_ALLOWED, problemOf(() -> create(known, ISSUER)).code());
    assertFalse(by(admin).caller().fault().isEmpty());
  }

  @Test
  void anExpiredKeyGetsNoNewSecret() {
    Issued brief =
        service.createKey(root, "", ISSUER, List.of(), 0, Optional.of(Duration.ofSeconds(1)), null);
    assertFalse(service.hasExpired(brief.record()));
    node.clock.stepMillis(2_000);
    Issued lasting = create(root, ISSUER); // Advances replicated time.

    assertTrue(service.hasExpired(brief.record()));
    assertFalse(service.hasExpired(lasting.record()));
    assertEquals(
        Problem.Code.KEY_EXPIRED,
        problemOf(() -> service.rotateKey(root, brief.key().id(), Duration.ZERO, null)).code());
    assertEquals(List.of(), node.log.submitted(AccessCommand.RotateKey.class));
  }

  @Test
  void theOutcomeOfALostResponseIsReadFromTheState() {
    node.log.next(FakeLog.Fate.LOSE_REPLY);
    ApiKeyText made = create(root, ISSUER).key();
    node.log.next(FakeLog.Fate.LOSE_REPLY);
    ApiKeyText next = service.rotateKey(root, made.id(), Duration.ZERO, null).key();
    assertEquals("", by(next).caller().fault());
    assertFalse(by(made).caller().fault().isEmpty());
    assertEquals(1, node.log.submitted(AccessCommand.CreateKey.class).size());
    assertEquals(1, node.log.submitted(AccessCommand.RotateKey.class).size());
  }

  /** An exact restore would lose the key if its entry never reached the archive. */
  @Test
  void inSyncModeOnlyAReplyConfirmsAKey() {
    node.proposer.propose(new ArchiveCommand.Enable("a"), RequestContext.ofNode()).join();
    node.proposer
        .propose(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false), RequestContext.ofNode())
        .join();
    node.log.next(FakeLog.Fate.LOSE_REPLY);
    assertEquals(Problem.Effect.UNKNOWN, problemOf(() -> create(root, ISSUER)).effect());
  }

  /** A retry could restore a key that was revoked between the two attempts. */
  @Test
  void aKeyIsNotProposedTwice() {
    node.log.next(FakeLog.Fate.LOSE_ENTRY);
    assertEquals(Problem.Effect.UNKNOWN, problemOf(() -> create(root, ISSUER)).effect());
    assertEquals(1, node.log.submitted(AccessCommand.CreateKey.class).size());
    node.log.next(FakeLog.Fate.REFUSE);
    assertDoesNotThrow(() -> create(root, ISSUER));
  }

  @Test
  void aRevocationWhoseResponseIsLostIsNotReportedAsFailed() {
    ApiKeyText key = create(root, ISSUER).key();
    node.log.next(FakeLog.Fate.LOSE_REPLY);
    assertEquals(
        Problem.Effect.UNKNOWN, problemOf(() -> service.revokeKey(root, key.id())).effect());
    assertEquals(
        Problem.Effect.REFUSED, problemOf(() -> service.revokeKey(root, key.id())).effect());
  }

  @Test
  void keysOfAnotherTenantAreInvisible() {
    tenants.putTenant(root, ACME, TenantLimits.NONE, TenantLimits.Kept.NONE, Precondition.none());
    RequestContext there =
        new RequestContext(authorizer.switchTenant(root.caller(), ACME).orThrow(), "");
    ApiKeyText theirs = create(there, ISSUER).key();
    ApiKeyText ours = create(root, ISSUER).key();
    assertEquals(
        Problem.Code.KEY_NOT_FOUND, problemOf(() -> service.key(root, theirs.id())).code());
    assertEquals(
        Problem.Code.KEY_NOT_FOUND, problemOf(() -> service.revokeKey(root, theirs.id())).code());
    assertEquals(
        List.of(theirs.id()),
        service.keys(there, null, 10).stream().map(ApiKeyRecord::id).toList());
    assertEquals(2, service.keys(root, null, 10).size());
    assertEquals(TenantId.DEFAULT, service.key(root, ours.id()).tenant());
    assertEquals(
        List.of(ACME, TenantId.DEFAULT),
        tenants.tenants(new TenantQuery(TenantState.LIVE, "", null, 10)).stream()
            .map(tenant -> tenant.name())
            .toList());
  }

  @Test
  void aPermissionCheckReportsWhatAKeyMayDoAndWhy() {
    ApiKeyText key = create(root, ISSUER).key();
    var orders = Optional.of(new NamespaceName("orders-eu"));
    var refunds = Optional.of(new NamespaceName("refunds"));
    assertTrue(service.check(root, key.id(), Permission.ISSUE, orders).allowed());
    assertFalse(service.check(root, key.id(), Permission.ISSUE, refunds).allowed());
    assertFalse(service.check(root, key.id(), Permission.READ, orders).allowed());
  }

  @Test
  void replacingALostRootKeyRequiresProofOfDiskAccess() throws IOException {
    service.setMode(root, AccessMode.ENFORCE);
    assertEquals(
        Problem.Code.CREDENTIALS_INVALID,
        problemOf(() -> service.resetRootKey(RequestContext.ofNode(), "guessed")).code());
    String present = presentedProof();
    RequestContext next = by(service.resetRootKey(RequestContext.ofNode(), present).key());
    assertTrue(next.caller().grants().isRoot());
    assertEquals(
        Problem.Code.CREDENTIALS_INVALID,
        problemOf(() -> service.resetRootKey(RequestContext.ofNode(), present)).code());
    assertEquals(Problem.Code.NOT_ALLOWED, problemOf(() -> create(root, ISSUER)).code());
    assertEquals(1, service.access().rootKeys());
    assertEquals(AccessMode.ENFORCE, service.access().mode());
  }

  @Test
  void keyUsageIsReportedOnceAnHour() {
    ApiKeyText key = create(root, ISSUER).key();
    ApiKeyUsageReporter use =
        new ApiKeyUsageReporter(authorizer, new StoredAccess(stored(), false), node.proposer);
    Caller caller = by(key).caller();
    assertEquals(key.id(), caller.principal().key().orElseThrow());
    use.report();
    assertTrue(service.key(root, key.id()).usedMillis() > 0);
    int reports = node.log.submitted(AccessCommand.NoteKeyUse.class).size();
    authorizer.renew();
    Objects.requireNonNull(authorizer.authenticateCached(new Credential(key.reveal(), HERE)));
    use.report();
    assertEquals(reports, node.log.submitted(AccessCommand.NoteKeyUse.class).size());
  }

  @Test
  void theUseOfManyKeysIsReportedInBatches() {
    for (int i = 0; i <= AccessCommand.NoteKeyUse.IDS_MAX; i++) {
      var _ = by(create(root, ISSUER).key());
    }
    ApiKeyUsageReporter use =
        new ApiKeyUsageReporter(authorizer, new StoredAccess(stored(), false), node.proposer);
    use.report();
    use.reportNext();
    assertTrue(service.keys(root, null, 1_000).stream().allMatch(key -> key.usedMillis() > 0));
  }

  private StateReader stored() {
    return new StateReader() {
      @Override
      public <R> R read(Function<? super View, R> query) {
        return node.log.store().read(query);
      }
    };
  }

  @Test
  void aTenantKeepsAClusterWideKeyOfLevel5ButGetsNoNewOne() {
    node.setFeatureLevel(FeatureLevel.CLUSTER_ROLES - 1);
    tenants.putTenant(root, ACME, TenantLimits.NONE, TenantLimits.Kept.NONE, Precondition.none());
    RequestContext there = new RequestContext(root.caller().in(ACME), "request-2");
    Grants operator = new Grants(List.of(new Grant(Role.OPERATOR)));
    assertEquals(Problem.Code.NOT_ALLOWED, problemOf(() -> create(there, operator)).code());

    StoredAccess access = new StoredAccess(stored(), false);
    ApiKeyText old =
        new ApiKeyGenerator(Objects.requireNonNull(access.secret()), random).generate();
    node.proposer
        .propose(
            new AccessCommand.CreateKey(old.id(), old.hash(), "", operator, List.of(), 0, 0), there)
        .join();
    node.setFeatureLevel(FeatureLevel.LATEST);
    assertTrue(by(old).caller().may(Permission.OPERATE, null));
    assertEquals(
        Problem.Code.NOT_ALLOWED,
        problemOf(() -> service.rotateKey(there, old.id(), Duration.ZERO, null)).code());
    TokenService tokens =
        new TokenService(
            new ClientCommands(node.proposer, node.leaderTracker),
            access,
            new StoredTokens(stored()),
            authorizer,
            random,
            node.clock);
    // A token has its key's permissions and expires with it, so clients that use one keep working.
    tokens.create(new Credential(old.reveal(), HERE), Duration.ofMinutes(1));
  }
}
