package io.tidemark.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.KeyChange;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.layout.TimestampLayout;
import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.cluster.member.TestPorts;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.config.ClientPorts;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.IssuerConfig;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.PeerTlsMode;
import io.tidemark.node.issuer.LocalIssuing;
import io.tidemark.node.log.RecordedFaults;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.mark.MarkService.Raise;
import io.tidemark.node.recovery.restore.RestorePlan;
import io.tidemark.node.recovery.restore.RestoredDirectory;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Reset;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Two issuers of one real voter, with peer TLS. */
@Tag("slow")
@Isolated
@Timeout(120)
final class IssuerNodeTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName I1 = new NodeName("i1");
  private static final NodeName I2 = new NodeName("i2");
  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final IssueRequest.Source SEQUENCE = new IssueRequest.Source.OfNamespace(ORDERS);
  private static final HostPort HTTP = new HostPort("127.0.0.1", 1);
  private static final RequestContext ANYONE = RequestContext.ofNode();
  private static final Duration WAIT_MAX = Duration.ofSeconds(60);

  @TempDir Path root;
  private final RecordedFaults faults = new RecordedFaults();
  private final AtomicLong skippedNanos = new AtomicLong();
  private final Set<String> issued = new HashSet<>();
  private NodeConfig config;
  private PeerTls issuerTls;
  private Node voter;
  private IssuerNode first;
  private IssuerNode second;

  @BeforeEach
  void start() throws Exception {
    TestingAuthority authority = new TestingAuthority(root.resolve("certs"));
    HostPort raft = new HostPort("127.0.0.1", TestPorts.next());
    config =
        NodeConfigs.with(
            NodeConfigs.of(
                N1, root.resolve("n1"), HTTP, raft, new TreeMap<>(Map.of(N1, raft)), null),
            "peerTls",
            authority.issued(PeerTlsMode.REQUIRED, N1));
    issuerTls = authority.issuedForIssuers();
    first = startIssuer(I1);
    second = startIssuer(I2);
    startVoter();
    awaitHealthy(first, second);
  }

  private void startVoter() throws Exception {
    voter =
        new Node(
            config, new SimpleMeterRegistry(), faults, InstantSource.system(), System::nanoTime);
    voter.run();
    awaitHealthy(voter);
  }

  private IssuerNode startIssuer(NodeName name) {
    IssuerNode issuer =
        new IssuerNode(
            new IssuerConfig(
                name,
                ClientPorts.of(HTTP),
                HTTP,
                config.peers(),
                "",
                NodeLimits.DEFAULT,
                issuerTls,
                null),
            new SimpleMeterRegistry(),
            faults,
            InstantSource.system(),
            () -> System.nanoTime() + skippedNanos.get());
    issuer.start();
    return issuer;
  }

  @AfterEach
  void stop() {
    first.drain();
    second.drain();
    voter.drain();
  }

  @Test
  void issuersFollowTheClusterAndStopWithoutIt() throws Exception {
    idsAreUniqueAcrossNodes();
    theVoterKnowsTheTrafficOfEveryNode();
    timestampsIncreaseAcrossNodes();
    changesAreInForceOnIssuers();
    issuersKeepToTheMaximumLength();
    correctionsAreLeftToVoters();
    RequestContext admin = aRevokedKeyStopsAtOnce();
    withoutAVoterIssuersStopAndThenResume(admin);

    assertTrue(second.drain());
    // The restarted voter waits for an issuer only once it has recorded a watch of that issuer.
    AtomicLong changes = new AtomicLong();
    NamespaceRule rule = NamespaceRule.of(Kind.ULID);
    Awaitility.await()
        .atMost(WAIT_MAX)
        .until(
            () -> put(admin, "last-" + changes.incrementAndGet(), rule).inForceOn(),
            List.of(I1, N1)::equals);
    assertEquals(List.of(), faults.causes());
  }

  @Test
  void anIssuerThatOutlivesARestoreHaltsAndItsSuccessorRepeatsNoId() throws Exception {
    put(ANYONE, "orders", NamespaceRule.of(SequenceRule.DEFAULT));
    Path backup = root.resolve("backup");
    try (InputStream content = services().backups().backup(ANYONE, false).content()) {
      Files.copy(content, backup);
    }
    take(first, ANYONE, SEQUENCE); // From a range that the backup lacks.
    assertTrue(second.drain());
    restoreVoter(backup);
    take(voter, ANYONE, SEQUENCE);

    skippedNanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(IssuerRecord.HOLD_MILLIS_MAX));
    assertEquals(Problem.Code.NO_QUORUM, codeOf(issue(first, ANYONE, SEQUENCE)));
    Awaitility.await().atMost(WAIT_MAX).until(() -> !faults.causes().isEmpty());
    assertEquals(Set.of(Fault.Cause.REMOVED), Set.copyOf(faults.causes()));

    second = startIssuer(I2);
    awaitHealthy(second);
    take(second, ANYONE, SEQUENCE);
  }

  /** Replaces the voter with one of a new cluster, at the same address. */
  private void restoreVoter(Path backup) throws Exception {
    voter.drain();
    config = NodeConfigs.with(config, "dataDir", root.resolve("restored"));
    RestorePlan plan =
        new RestorePlan(
            SnapshotFile.inspect(backup),
            config.peers(),
            1_000_000,
            RestorePlan.INCARNATIONS_MIN,
            new Cutoff(System.currentTimeMillis(), 0),
            null,
            new NamespaceBounds(List.of(), List.of(), List.of(), RestorePlan.EARLY_MILLIS_DEFAULT));
    RestoredDirectory.write(SnapshotSource.of(backup), plan, config.dataDir(), N1, null);
    startVoter();
  }

  private void issuersKeepToTheMaximumLength() {
    IssueRequest.Source source = new IssueRequest.Source.OfNamespace(new NamespaceName("short"));
    SequenceRule rule =
        SequenceRule.DEFAULT.withTemplate("S{seq:1+}", Reset.NONE, "UTC").withStart(9);
    put(ANYONE, "short", NamespaceRule.of(rule));
    take(first, ANYONE, source); // It now holds longer IDs.

    put(
        ANYONE,
        "short",
        NamespaceRule.of(
            rule.withNumbering(new Numbering(0, false, SeriesCounter.SEPARATE, List.of(), 2))));

    assertEquals(Problem.Code.SEQUENCE_EXHAUSTED, codeOf(issue(first, ANYONE, source)));
  }

  private void correctionsAreLeftToVoters() {
    IssueRequest request =
        new IssueRequest(ANYONE, SEQUENCE, 1).correcting(new DocumentId(ORDERS, "1"));
    assertEquals(
        Result.failure(LocalIssuing.FOR_VOTERS),
        first.issue(request, IdIssuing.BlockingRunner.CALLING_THREAD).join());
  }

  private void idsAreUniqueAcrossNodes() {
    assertEquals(Problem.Code.NAMESPACE_NOT_FOUND, codeOf(issue(first, ANYONE, SEQUENCE)));
    put(ANYONE, "orders", NamespaceRule.of(SequenceRule.DEFAULT));
    put(ANYONE, "ordered", NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC)));
    for (int round = 0; round < 5; round++) {
      for (NodeServices node : List.of(first, second, voter)) {
        take(node, ANYONE, SEQUENCE);
        take(node, ANYONE, new IssueRequest.Source.OfNamespace(new NamespaceName("ordered")));
        take(node, ANYONE, new IssueRequest.Source.OfKind(Kind.UUID7));
        take(node, ANYONE, new IssueRequest.Source.OfKind(Kind.SNOWFLAKE));
      }
    }
  }

  private void theVoterKnowsTheTrafficOfEveryNode() {
    Awaitility.await()
        .atMost(WAIT_MAX)
        .until(
            () -> voter.traffic().stream().filter(node -> node.counts().ids() == 200).count() == 3);

    assertEquals(
        Set.of("n1 voter 20", "i1 issuer 20", "i2 issuer 20"),
        voter.traffic().stream()
            .map(node -> "%s %s %d".formatted(node.name(), node.role(), node.counts().requests()))
            .collect(Collectors.toSet()));
    assertEquals(List.of(), voter.stateReport().orElseThrow().risks());
    Awaitility.await()
        .atMost(WAIT_MAX)
        .until(() ->
            voter.traffic().stream()
                    .filter(node ->
                        node.counts().recent().namespaces().stream()
                            .anyMatch(share -> share.name().equals("ordered")))
                    .count()
                == 3);
  }

  private void timestampsIncreaseAcrossNodes() {
    put(ANYONE, "events", NamespaceRule.of(Kind.TIMESTAMP));
    var events = new IssueRequest.Source.OfNamespace(new NamespaceName("events"));
    long last = 0;
    for (NodeServices node : List.of(first, second, voter, first, second)) {
      long id = Long.parseLong(issue(node, ANYONE, events).orThrow().ids().getFirst());
      assertTrue(id > last, id + " after " + last);
      last = id;
    }
    assertTrue(Math.abs(TimestampLayout.millis(last) - System.currentTimeMillis()) < 60_000);
  }

  private void changesAreInForceOnIssuers() {
    services()
        .marks()
        .raise(ANYONE, ORDERS, new Raise(Optional.empty(), "", 1_000_000_000, ""), null);
    NamespaceService.Change later = put(ANYONE, "later", NamespaceRule.of(Kind.ULID));

    assertEquals(List.of(I1, I2, N1), later.inForceOn());
    assertEquals(List.of(), later.stillHolding());
    assertTrue(Long.parseLong(take(first, ANYONE, SEQUENCE).getFirst()) >= 1_000_000_000);
  }

  private RequestContext aRevokedKeyStopsAtOnce() throws IOException {
    AccessControlService access = services().access();
    String rootKey =
        access.resetRootKey(ANYONE, Files.readString(access.proofFile()).strip()).key().reveal();
    RequestContext admin = as(voter, rootKey);
    access.setMode(admin, AccessMode.ENFORCE);
    AccessControlService.Issued key =
        access.createKey(
            admin,
            "",
            new Grants(List.of(new Grant(Role.ISSUER))),
            List.of(),
            0,
            Optional.empty(),
            null);
    take(first, as(first, key.key().reveal()), SEQUENCE);

    var noGrants = new KeyChange(null, Grants.NONE, null, null, null);
    assertEquals(
        List.of(I1, I2, N1),
        access.updateKey(admin, key.record().id(), noGrants, Precondition.none()).inForce().on());
    assertEquals(
        Problem.Code.NOT_ALLOWED, codeOf(issue(first, as(first, key.key().reveal()), SEQUENCE)));

    assertEquals(List.of(I1, I2, N1), access.revokeKey(admin, key.record().id()).inForce().on());
    assertEquals(
        Problem.Code.CREDENTIALS_INVALID,
        codeOf(issue(first, as(first, key.key().reveal()), SEQUENCE)));
    return aNewSecretIsConfirmedByAnIssuer(admin);
  }

  private RequestContext aNewSecretIsConfirmedByAnIssuer(RequestContext old) {
    AccessControlService access = services().access();
    AccessKeyId id = old.caller().principal().key().orElseThrow();
    String next = access.rotateKey(old, id, Duration.ZERO, "once").key().reveal();
    assertTrue(access.key(old, id).unconfirmed());

    RequestContext renewed = as(first, next);
    assertFalse(access.key(renewed, id).unconfirmed());
    return renewed;
  }

  private void withoutAVoterIssuersStopAndThenResume(RequestContext admin) throws Exception {
    IssueRequest.Source random = new IssueRequest.Source.OfKind(Kind.UUID4);
    voter.drain();
    take(first, admin, random);

    skippedNanos.addAndGet(
        TimeUnit.MILLISECONDS.toNanos(NodeLimits.DEFAULT.get(Limit.HOLD_MILLIS_MAX)));
    assertEquals(Problem.Code.NO_QUORUM, codeOf(issue(first, admin, random)));
    assertFalse(first.health().ready());

    startVoter();
    awaitHealthy(first, second);
    take(first, admin, SEQUENCE);
    take(voter, admin, SEQUENCE);
  }

  private ServiceSet services() {
    return voter.serving();
  }

  private NamespaceService.Change put(RequestContext context, String name, NamespaceRule rule) {
    return services()
        .namespaces()
        .put(
            context,
            new NamespaceName(name),
            rule,
            Precondition.none(),
            false,
            new NamespaceService.Options(false, false));
  }

  private static RequestContext as(NodeServices node, String key) {
    Credential credential = new Credential(key, InetAddress.getLoopbackAddress());
    return new RequestContext(node.admission().authenticate(credential).orThrow(), "");
  }

  private static Result<IssuedIds> issue(
      NodeServices node, RequestContext context, IssueRequest.Source source) {
    return node.issue(
            new IssueRequest(context, source, 10), IdIssuing.BlockingRunner.CALLING_THREAD)
        .join();
  }

  private List<String> take(NodeServices node, RequestContext context, IssueRequest.Source source) {
    List<String> ids = issue(node, context, source).orThrow().ids();
    ids.forEach(id -> assertTrue(issued.add(source + id), id));
    return ids;
  }

  private static Problem.Code codeOf(Result<?> result) {
    return assertInstanceOf(Result.Failure.class, result).problem().code();
  }

  /** Readiness is not enough: an issuer can be ready before its watch has found the leader. */
  private static void awaitHealthy(NodeServices... nodes) {
    for (NodeServices node : nodes) {
      Awaitility.await(node.self().value())
          .atMost(WAIT_MAX)
          .until(node::health, health -> health.checks().stream().allMatch(check -> check.ok()));
    }
  }
}
