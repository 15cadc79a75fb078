package io.tidemark.node.issue.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome.IncarnationRegistered;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.layout.InstanceField;
import io.tidemark.node.issue.CountedMetrics;
import io.tidemark.node.issue.IdGenerators;
import io.tidemark.node.issue.IssuingRules;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.SplitMixBits;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.issue.support.AppliedState;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.issue.support.FailedReservations;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.issuer.feed.StateChange;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.log.counter.TestCounters;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process of a member: the real issuing code, wired like {@code Issuance} does. */
final class SimulatedNode implements AppliedState {

  /** How long a member stays down at most. */
  static final long RESTART_MILLIS_MAX = 2_000;

  private static final Problem DRAINING = Problem.unavailable(Problem.Code.DRAINING, "draining");

  final SimulatedProcess process;

  private final World world;
  private final SimulatedCluster cluster;
  private final Member member;
  private final SimulatedLog log;
  private final Proposer proposer;
  private final LeaderTracker leaderTracker;
  private final Confirmation confirmation;
  private final IssuingService service;
  private final FailedReservations failed = new FailedReservations();

  /** Null until the process is registered. */
  private @Nullable IdGenerators generators;

  private boolean draining;

  private SimulatedNode(World world, SimulatedCluster cluster, Member member) {
    this.world = world;
    this.cluster = cluster;
    this.member = member;
    this.process = new SimulatedProcess(world);
    this.log = new SimulatedLog(world, cluster, member, process);
    this.proposer =
        new Proposer(
            log,
            member.name,
            member,
            process,
            world.limits,
            this::halt,
            world.chance.anyLong() >>> 2,
            (millis, _, task) -> process.after(millis, task));
    this.leaderTracker = new LeaderTracker(log, world.limits, process);
    QuorumRead read = new QuorumRead(log, leaderTracker);
    this.confirmation = new Confirmation(read::confirm, process, World.HOLD_MILLIS, process);
    this.service = new IssuingService(new LoadControl(world.limits, () -> 0), leaderTracker, log);
  }

  /** Starts a new process on a member. */
  static void start(World world, SimulatedCluster cluster, Member member) {
    SimulatedNode node = new SimulatedNode(world, cluster, member);
    member.node = node;
    Command registration = TestCommands.registerIncarnation("process " + world.chance.anyLong());
    node.process.after(0, () -> node.register(registration));
  }

  private void register(Command registration) {
    var _ =
        proposer
            .propose(registration, RequestContext.ofNode())
            .thenAccept(proposal -> {
              if (proposal instanceof Proposal.Decided(_, IncarnationRegistered done, _)) {
                proposer.register(done.number());
                process.after(0, this::open);
              } else {
                process.after(100, () -> register(registration));
              }
            });
  }

  private void open() {
    PeriodClock clock = new PeriodClock(this::replicatedMillis, process, member, world.limits);
    SplitMixBits bits = new SplitMixBits(world.chance.anyLong());
    IssuingContext context =
        new IssuingContext(
            proposer.incarnation(),
            new InstanceField(new byte[InstanceField.KEY_BYTES]),
            proposer,
            TestCounters.declining(member.store::read),
            leaderTracker,
            this::halt,
            world.limits,
            this,
            new TenantShares(member.store::read, process, process),
            () -> null,
            confirmation,
            process,
            member,
            new SequencePrinting(member.name, () -> 1, bits, Optional::empty),
            clock,
            bits,
            bits,
            failed,
            new CountedMetrics());
    IdGenerators opened = new IdGenerators(context, this::rule, replicatedMillis());
    generators = opened;
    proposer.setShared(world.chance.percent(50));
    process.every(200, clock::sample);
    process.every(100, () -> opened.replenish(/* claimWorkers= */ false));
    process.every(10_000, opened::sweep);
    process.every(World.CLOCK_REPORT_MILLIS, () -> propose(new IncarnationCommand.ReportClock()));
    service.open(opened);
  }

  void propose(Command command) {
    var _ = proposer.propose(command, RequestContext.ofNode());
  }

  /** Handles a request like the HTTP layer does: from memory, or else on a thread. */
  void request(NamespaceName namespace, int count, Consumer<Result<List<String>>> client) {
    long beganMillis = world.nowMillis();
    int applied = member.applied;
    Consumer<Result<List<String>>> respond =
        result -> {
          world.trace(member, result);
          if (result instanceof Result.Success<List<String>>(var ids)) {
            requireConfirmed(beganMillis);
            ids.forEach(
                id -> cluster.ledger.issued(namespace, id, proposer.incarnation(), applied));
          }
          client.accept(result);
        };
    if (log.readBeganMillis > 0 && !confirmation.isLive(process.nanos())) {
      world.happened(Happening.REQUEST_WHILE_UNCONFIRMED, member);
    }
    IssueRequest request =
        new IssueRequest(
            RequestContext.ofNode(), new IssueRequest.Source.OfNamespace(namespace), count);
    switch (service.tryIssue(request, new IdText())) {
      case null -> awaitIds(request, respond);
      case Result.Failure<IdText>(var problem) -> respond.accept(Result.failure(problem));
      case Result.Success<IdText>(var text) -> {
        boolean connected = cluster.isConnected(member);
        world.happened(
            connected ? Happening.ISSUED_FROM_MEMORY : Happening.ISSUED_WITHOUT_QUORUM, member);
        respond.accept(Result.of(text.ids()));
      }
    }
  }

  private void awaitIds(IssueRequest request, Consumer<Result<List<String>>> respond) {
    var _ =
        service
            .issue(request, this::onThread)
            .thenAccept(result -> {
              switch (result) {
                case Result.Failure<IssuedIds>(var why) -> respond.accept(Result.failure(why));
                case Result.Success<IssuedIds>(var issued) -> {
                  world.happened(Happening.ISSUED_AFTER_WAITING, member);
                  respond.accept(Result.of(issued.ids()));
                }
              }
            })
            .exceptionally(thrown -> {
              world.threw(thrown);
              return null;
            });
  }

  private CompletableFuture<Result<IssuedIds>> onThread(Supplier<Result<IssuedIds>> task) {
    CompletableFuture<Result<IssuedIds>> result = new CompletableFuture<>();
    process.execute(() -> result.complete(task.get()));
    return result;
  }

  private void requireConfirmed(long requestBeganMillis) {
    long ageMillis = requestBeganMillis - log.readBeganMillis;
    if (ageMillis >= World.HOLD_MILLIS) {
      world.violated(
          Invariant.CONFIRMED, "%s issued %d ms after its last read".formatted(member, ageMillis));
    }
  }

  /** Returns whether no request or failed reservation is waiting. A renewal may be. */
  boolean isSettled() {
    return failed.count() == 0 && process.blockedThreads() <= 1;
  }

  /** Refuses requests, burns the holdings while some may still wait, and serves again. */
  void drain() {
    IdGenerators open = generators;
    if (open == null || draining) {
      return;
    }
    draining = true;
    service.close(DRAINING);
    process.after(world.chance.between(0, 50), open::burn);
    process.after(
        world.chance.between(50, 2_000),
        () -> {
          draining = false;
          service.open(open);
        });
  }

  /** Shuts down in order, which seals the ranges, and starts again. */
  void stop() {
    service.close(DRAINING);
    if (generators != null) {
      generators.drop();
    }
    process.after(world.chance.between(0, 50), proposer::close);
    process.after(50, this::crash);
  }

  /** Ends the process at once, and starts another later. */
  void crash() {
    if (process.kill()) {
      long downMillis = world.chance.between(1, RESTART_MILLIS_MAX);
      world.scheduler.after(downMillis, () -> start(world, cluster, member));
    }
  }

  private void halt(Fault fault) {
    world.trace(member, fault);
    if (fault.cause() != Fault.Cause.SUPERSEDED && !log.misdelivered) {
      world.violated(Invariant.NO_FAULT, member + " halted: " + fault);
    }
    crash();
  }

  /** Drops outdated holdings like {@code AppliedWatch} does. */
  void applied(Entry entry, List<Reply> replies) {
    for (int i = 0; generators != null && i < replies.size(); i++) {
      switch (StateChange.of(entry.envelopes().get(i), replies.get(i).outcome())) {
        case StateChange.Rule rule -> generators.ruleChanged(rule.namespace(), rule.generation());
        case StateChange.Mark mark -> generators.dropHeld(mark.namespace());
        case null, default -> {}
      }
    }
  }

  void stateReplaced() {
    if (generators != null) {
      generators.allChanged();
    }
  }

  private @Nullable NamespaceRecord rule(NamespaceKey key) {
    return member.store.read(view -> IssuingRules.find(view, key)).orElse(null);
  }

  @Override
  public int featureLevel() {
    return member.store.read(view -> view.cluster().featureLevel());
  }

  @Override
  public long replicatedMillis() {
    return member.store.read(view -> view.cluster().replicatedTimeMillis());
  }

  /** Generators hold no lock here, so the mark may be outdated by the time that they use it. */
  @Override
  public long highWaterMark(LineKey key) {
    Optional<LineRecord> line =
        member.store.read(view -> Optional.ofNullable(view.table(LineRecord.TABLE).get(key)));
    process.mayPreempt();
    return line.map(LineRecord::highWaterMark).orElse(0L);
  }
}
