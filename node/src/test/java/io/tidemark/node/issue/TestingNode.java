package io.tidemark.node.issue;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.layout.InstanceField;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.issue.support.AppliedState;
import io.tidemark.node.issue.support.ClusterKey;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.issue.support.FailedReservations;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.RecordedFaults;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.log.TestCommands;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.log.counter.TestCounters;
import io.tidemark.node.namespace.NamespaceWatch;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** The issuing part of a registered node, over a {@link FakeLog}. */
public final class TestingNode {

  /** How long a test waits for another thread; long, because the machine may be busy. */
  private static final long WAIT_SECONDS_MAX = 60;

  static {
    Awaitility.setDefaultTimeout(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    Awaitility.setDefaultPollInterval(5, TimeUnit.MILLISECONDS);
    Awaitility.setDefaultPollDelay(0, TimeUnit.MILLISECONDS);
  }

  public final FakeLog log;
  public final TestingTicker ticker;
  public final TestingClock clock;
  public final RecordedFaults faults = new RecordedFaults();
  public final CountedMetrics metrics = new CountedMetrics();
  public final NodeLimits limits = NodeLimits.DEFAULT;
  public final LoadControl load = new LoadControl(limits, System::nanoTime);
  public final LeaderTracker leaderTracker;
  public final ClusterState state;
  public final Proposer proposer;
  public final IssuingContext context;

  /** The refusal for lack of disk space; null while there is enough. */
  public volatile @Nullable Problem diskFull;

  /** Creates the only voter of a new cluster. */
  public TestingNode() {
    this(new TestingTicker(), FeatureLevel.LATEST);
  }

  /** Creates the only voter of a new cluster that stays at a feature level. */
  public static TestingNode atLevel(int level) {
    return new TestingNode(new TestingTicker(), level);
  }

  private TestingNode(TestingTicker ticker, int level) {
    this("n1", new FakeLog(ticker, "n1"), ticker, new TestingClock(), level);
  }

  /** A node that registers with the cluster of the log. */
  public TestingNode(String name, FakeLog log, TestingTicker ticker, TestingClock clock) {
    this(name, log, ticker, clock, FeatureLevel.LATEST);
  }

  private TestingNode(
      String name, FakeLog log, TestingTicker ticker, TestingClock clock, int level) {
    this.log = log;
    this.ticker = ticker;
    this.clock = clock;
    this.leaderTracker = new LeaderTracker(log, limits, ticker);
    this.state = new ClusterState(log.store()::read, log, leaderTracker);
    this.proposer =
        new Proposer(
            log, new NodeName(name), clock, ticker, limits, faults, 1_000, BatchTimer.IMMEDIATE);
    Outcome outcome =
        outcomeOf(
            new IncarnationCommand.RegisterIncarnation(
                "process of " + name, new ClusterSecret("5e".repeat(ClusterSecret.BYTES)), level));
    if (!(outcome
        instanceof IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, _))) {
      throw new AssertionError("not registered: " + outcome);
    }
    proposer.register(number);
    AppliedState applied = new StoredState(log);
    Confirmation confirmation =
        new Confirmation(this::readUntil, ticker, limits.get(Limit.HOLD_MILLIS_MAX));
    if (confirmation.await(leaderTracker.deadlineNanos()) != null) {
      throw new AssertionError("a starting node must reach a majority");
    }
    this.context =
        new IssuingContext(
            number,
            new InstanceField(ClusterKey.of(FakeLog.CLUSTER_ID)),
            proposer,
            TestCounters.declining(log.store()::read),
            leaderTracker,
            faults,
            limits,
            applied,
            new TenantShares(
                new StateReader() {
                  @Override
                  public <R> R read(Function<? super View, R> query) {
                    return log.store().read(query);
                  }
                },
                ticker,
                Runnable::run),
            () -> diskFull,
            confirmation,
            ticker,
            clock,
            new SequencePrinting(
                new NodeName(name),
                () -> 1,
                new SplitMixBits(7),
                () -> log.store().read(view -> Optional.ofNullable(view.cluster().secret()))),
            new PeriodClock(applied::replicatedMillis, ticker, clock, limits),
            new SplitMixBits(number.value()),
            new SplitMixBits(~number.value()),
            new FailedReservations(),
            metrics);
  }

  private @Nullable Problem readUntil(long deadlineNanos) {
    return log.isReadable()
        ? null
        : Problem.unavailable(Problem.Code.NO_QUORUM, "no majority confirmed the read");
  }

  /** Returns the state that the log's members have applied. */
  private record StoredState(FakeLog log) implements AppliedState {

    @Override
    public int featureLevel() {
      return log.store().read(view -> view.cluster().featureLevel());
    }

    @Override
    public long replicatedMillis() {
      return log.store().read(view -> view.cluster().replicatedTimeMillis());
    }

    @Override
    public long highWaterMark(LineKey key) {
      return log.store()
          .read(view -> Optional.ofNullable(view.table(LineRecord.TABLE).get(key)))
          .map(LineRecord::highWaterMark)
          .orElse(0L);
    }
  }

  /** Another node of the same cluster, with clocks of its own. */
  public TestingNode sibling(String name) {
    return new TestingNode(name, log.sharing(), ticker, new TestingClock());
  }

  /** Tells a watch of the commands that are applied from now on. */
  public void reportMovesTo(NamespaceWatch watch) {
    log.onApplied((entry, replies) -> {
      for (int i = 0; i < replies.size(); i++) {
        watch.moves().applied(entry.envelopes().get(i), replies.get(i).outcome());
      }
    });
  }

  /** Proposes a command and expects a decision within the call. */
  public Outcome outcomeOf(Command command) {
    Proposal proposal = proposer.propose(command, RequestContext.ofNode()).join();
    if (proposal instanceof Proposal.Decided decided) {
      return decided.outcome();
    }
    throw new AssertionError("not decided: " + proposal);
  }

  /** Creates or changes a namespace. */
  public NamespaceRecord put(String name, NamespaceRule rule) {
    Outcome outcome =
        outcomeOf(TestCommands.putNamespace(new NamespaceName(name), rule, Precondition.none()));
    if (outcome instanceof NamespaceOutcome.NamespacePut(NamespaceRecord namespace, _)) {
      return namespace;
    }
    throw new AssertionError("not put: " + outcome);
  }

  /** Creates or changes a sequence. */
  public NamespaceRecord put(String name, SequenceRule rule) {
    return put(name, NamespaceRule.of(rule));
  }

  /** Puts the cluster at a feature level, as before or after an upgrade. */
  public void setFeatureLevel(int level) {
    log.store().writeOnly(tables -> tables.putCluster(withFeatureLevel(tables.cluster(), level)));
  }

  /** Returns a copy of a cluster's record at another feature level. */
  public static ClusterRecord withFeatureLevel(ClusterRecord c, int level) {
    return new ClusterRecord(
        c.clusterId(),
        c.epoch(),
        level,
        c.applied(),
        c.replicatedTimeMillis(),
        c.nextIncarnation(),
        c.nextNamespaceNumber(),
        c.rows(),
        c.rowsMax(),
        c.members(),
        c.clockMillis(),
        c.current(),
        c.secret(),
        c.lineage(),
        c.floor());
  }

  /** The namespace as applied, or null if it does not exist. */
  public @Nullable NamespaceRecord live(NamespaceKey key) {
    List<NamespaceRecord> found = new ArrayList<>();
    log.store()
        .read(view -> {
          NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(key);
          return stored != null && !stored.deleted() && found.add(stored);
        });
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The key of a namespace of the default tenant. */
  public static NamespaceKey key(String name) {
    return new NamespaceKey(TenantId.DEFAULT, new NamespaceName(name));
  }

  /** The stored mark of a line. */
  public long highWaterMark(NamespaceRecord namespace) {
    LineRecord line = log.store().read(view -> view.table(LineRecord.TABLE).get(lineOf(namespace)));
    if (line == null) {
      throw new AssertionError("nothing reserved for " + namespace.name());
    }
    return line.highWaterMark();
  }

  /** The stored range that starts at a value. */
  public RangeRecord range(NamespaceRecord namespace, long first) {
    RangeRecord range =
        log.store()
            .read(
                view -> view.table(RangeRecord.TABLE).get(new RangeKey(lineOf(namespace), first)));
    if (range == null) {
      throw new AssertionError("no range of %s from %d".formatted(namespace.name(), first));
    }
    return range;
  }

  private static LineKey lineOf(NamespaceRecord namespace) {
    return new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
  }

  /** Issues with the node's deadline. Fails the test if the request never completes. */
  public Result<List<String>> issue(IdGenerator generator, int count) {
    return get(issueLater(generator, count));
  }

  /** Issues on a thread of its own. */
  public CompletableFuture<Result<List<String>>> issueLater(IdGenerator generator, int count) {
    long deadline = leaderTracker.deadlineNanos();
    return later(() -> generator.issue(count, deadline));
  }

  /** Runs a blocking task on a new thread. */
  public static <T extends @Nullable Object> CompletableFuture<T> later(Supplier<T> task) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ =
        Thread.ofVirtual()
            .start(() -> {
              try {
                result.complete(task.get());
              } catch (RuntimeException | AssertionError e) {
                result.completeExceptionally(e);
              }
            });
    return result;
  }

  /** Waits for another thread of the test. */
  public static void await(CountDownLatch latch) {
    try {
      if (!latch.await(WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
        throw new AssertionError("waited too long");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  /** Waits for the result of another thread. */
  public static <T extends @Nullable Object> T get(CompletableFuture<T> later) {
    try {
      return later.orTimeout(WAIT_SECONDS_MAX, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProblemException refusal ? refusal : e;
    }
  }

  /** Returns the IDs of a successful result. */
  public static List<String> ids(@Nullable Result<List<String>> result) {
    if (result instanceof Result.Success<List<String>>(List<String> ids)) {
      return ids;
    }
    throw new AssertionError("expected a success: " + result);
  }

  /** Returns the only ID of a successful result. */
  public static String id(@Nullable Result<List<String>> result) {
    List<String> ids = ids(result);
    if (ids.size() != 1) {
      throw new AssertionError("not one ID: " + ids);
    }
    return ids.getFirst();
  }

  /** Returns the problem of a failed result. */
  public static Problem problem(@Nullable Result<?> result) {
    if (result instanceof Result.Failure<?>(Problem problem)) {
      return problem;
    }
    throw new AssertionError("expected a failure: " + result);
  }

  /** Returns the problem that a call of a service throws. */
  public static Problem problemOf(Executable call) {
    return get(later(() -> assertThrows(ProblemException.class, call))).problem();
  }
}
