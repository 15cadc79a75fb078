package io.tidemark.node.issuer.feed;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Principal;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.cluster.exchange.IssuerPropose;
import io.tidemark.node.cluster.process.Registration;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.RecordedFaults;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.schedule.TestingScheduler;
import io.tidemark.replica.apply.AppliedListener;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A voter's side of the issuers' protocol, on a log in memory. */
public final class FakeVoter {
  public static final NodeName N1 = new NodeName("n1");
  public static final NodeName ISSUER = new NodeName("i1");

  public final TestingTicker ticker = new TestingTicker();
  public final TestingClock clock = new TestingClock();
  public final FakeLog log = new FakeLog(ticker, "n1");
  public final ClusterSecret secret = new ClusterSecret("ab".repeat(32));
  public final ChangeFeed feed = new ChangeFeed(new Ignoring());
  public final IssuerFeedService service;
  private final Proposer proposer =
      new Proposer(
          log,
          N1,
          clock,
          ticker,
          NodeLimits.DEFAULT,
          new RecordedFaults(),
          1,
          BatchTimer.IMMEDIATE);

  private static final class Ignoring implements AppliedListener {
    @Override
    public void applied(LogPosition position, Entry entry, List<Reply> replies) {}

    @Override
    public void stateReplaced(ClusterRecord cluster) {}

    @Override
    public void membersChanged(ClusterRecord cluster) {}

    @Override
    public void advanced(LogPosition position) {}
  }

  public FakeVoter() {
    this(FeatureLevel.LATEST);
  }

  FakeVoter(int level) {
    log.onApplied((entry, replies) -> {
      LogPosition position = cluster().applied();
      feed.applied(position, entry, replies);
      feed.advanced(position);
    });
    new Registration(
            proposer,
            new TestingScheduler(),
            "process",
            secret,
            () -> CompletableFuture.completedFuture(OptionalInt.of(level)))
        .start()
        .join();
    HostPort address = new HostPort("127.0.0.1", 1);
    NodeConfig config =
        NodeConfigs.of(
            N1, Path.of("unused"), address, address, new TreeMap<>(Map.of(N1, address)), null);
    service =
        new IssuerFeedService(config, log, log.store()::read, feed, false, () -> true, ticker);
  }

  public ClusterRecord cluster() {
    return log.store().read(View::cluster);
  }

  /** Commits a command of the voter, and returns its log index. */
  public long commit(Command command) {
    return commit(command, "");
  }

  private long commit(Command command, String principal) {
    RequestContext context = new RequestContext(TenantId.DEFAULT, principal, "");
    Proposal.Decided decided =
        assertInstanceOf(Proposal.Decided.class, proposer.propose(command, context).join());
    assertFalse(decided.outcome() instanceof Outcome.Rejected, decided.toString());
    return cluster().applied().index();
  }

  /** Stores a namespace, and returns the log index. */
  public long put(String name, NamespaceRule rule) {
    return commit(TestCommands.putNamespace(new NamespaceName(name), rule, Precondition.none()));
  }

  /** Changes the access settings, and returns the log index. */
  public long putTenant(String name) {
    ApiKeyText root =
        ApiKeyText.of(
            new AccessKeyId("r".repeat(AccessKeyId.LENGTH)), new byte[ApiKeyText.SECRET_BYTES]);
    commit(
        new AccessCommand.ResetRootKey(root.id(), root.hash()),
        Principal.ofDisk(N1.value()).text());
    return commit(
        new AccessCommand.PutTenant(new TenantId(name), TenantLimits.NONE),
        Principal.of(root.id()).text());
  }

  /** Commits a command with the root key of {@link #putTenant}. */
  public long commitAsRoot(Command command) {
    return commit(command, Principal.of(new AccessKeyId("r".repeat(AccessKeyId.LENGTH))).text());
  }

  /** Registers a process of the issuer, and returns its incarnation. */
  public long register(String nonce) {
    Submission submission =
        propose(nonce, envelope(ISSUER, 0, "", new IssuerCommand.Register(nonce, "h:1", "", "1")));
    Outcome outcome =
        assertInstanceOf(Submission.Committed.class, submission).replies().getFirst().outcome();
    return assertInstanceOf(IssuerOutcome.Leased.class, outcome).incarnation().value();
  }

  Envelope envelope(NodeName proposer, long incarnation, String principal, Command command) {
    return new Envelope(
        proposer,
        new IncarnationNumber(incarnation),
        clock.millis(),
        1,
        TenantId.DEFAULT,
        principal,
        "",
        command.featureLevel(),
        command);
  }

  Submission propose(String nonce, Envelope... envelopes) {
    return propose(nonce, new Entry(List.of(envelopes)));
  }

  Submission propose(String nonce, Entry entry) {
    return service
        .propose(new IssuerPropose.Request(nonce, EntryEncoding.encode(entry), 1_000))
        .join()
        .toSubmission();
  }

  public static NamespaceKey key(String name) {
    return new NamespaceKey(TenantId.DEFAULT, new NamespaceName(name));
  }
}
