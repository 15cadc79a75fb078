package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.ClockLeadRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WorkerClass;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A model of how one node process issues IDs. It follows the same rules as the real node.
 *
 * <ol>
 *   <li>It holds nothing before it is registered or after it has halted.
 *   <li>It publishes a holding only after the committed reply has arrived.
 *   <li>While paused it does nothing, and it catches up when it resumes.
 * </ol>
 */
final class IssuingProcess {

  private static final long DRAIN_MILLIS_MAX = 2_000;
  private static final long READ_MILLIS_MAX = 1_000;
  private static final long READ_LOOK_MILLIS = 20;

  private final World world;
  private final Member member;
  private final String processNonce;
  private final Proposer proposer;

  /** Null in a member. */
  private final @Nullable VoterLink link;

  private final RangeGenerator ranges;
  private final MonotonicGenerator monotonic;
  private final Deque<Runnable> deferred = new ArrayDeque<>();
  private final Map<WorkerClass, SnowflakeGenerator> snowflakes = new TreeMap<>();
  private IncarnationNumber incarnation = IncarnationNumber.NONE;
  private @Nullable StampGenerator stamps;
  private long knownReplicatedMillis;

  /** The expected wall time minus boot time. */
  private long clockOffsetMillis;

  private @Nullable HeldSince confirmed;
  private boolean confirming;
  private boolean alive = true;
  private boolean paused;
  private boolean draining;

  IssuingProcess(World world, Member member) {
    this.world = world;
    this.member = member;
    this.processNonce = Long.toHexString(world.chance.anyLong());
    this.clockOffsetMillis = member.clock().wallMillis() - member.clock().bootMillis();
    this.proposer = new Proposer(world, this);
    this.ranges = new RangeGenerator(world, this);
    this.monotonic = new MonotonicGenerator(world, this, ranges);
    this.link = member.isIssuer() ? new VoterLink(world, this) : null;
  }

  Member member() {
    return member;
  }

  IncarnationNumber incarnation() {
    return incarnation;
  }

  boolean isAlive() {
    return alive;
  }

  Proposer proposer() {
    return proposer;
  }

  /** The member through which this process reaches the log. */
  Member voter() {
    return link == null ? member : link.voter();
  }

  /** Registers the process, and then starts serving. */
  void begin(List<RangeGenerator.Holding> kept) {
    if (link != null) {
      link.register(processNonce, number -> serveAs(number, kept));
      return;
    }
    proposer.propose(
        TestCommands.registerIncarnation(processNonce),
        OutcomeCallback.of(outcome -> registered(outcome, kept), () -> begin(kept)));
  }

  private void registered(Outcome outcome, List<RangeGenerator.Holding> kept) {
    if (outcome
        instanceof
        IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, long ignored)) {
      serveAs(number, kept);
    }
  }

  private void serveAs(IncarnationNumber number, List<RangeGenerator.Holding> kept) {
    world.trace.note("%s is incarnation %s", this, number);
    incarnation = number;
    stamps = new StampGenerator(world, this);
    ranges.keep(kept);
  }

  /** Whether it accepts requests for IDs. */
  boolean serves() {
    return alive && !paused && !draining && stamps != null;
  }

  void issueFromRange(NamespaceName namespace, int count) {
    ranges.issue(namespace, count);
  }

  void issueLate(NamespaceName namespace, int hoursBack) {
    ranges.issueLate(namespace, hoursBack);
  }

  void issueInOrder(NamespaceName namespace) {
    monotonic.submit(namespace);
  }

  void issueStamp() {
    if (stamps != null) {
      stamps.issue();
    }
  }

  void issueSnowflake(WorkerClass workerClass) {
    snowflake(workerClass).issue();
  }

  void releaseWorker(WorkerClass workerClass) {
    snowflake(workerClass).release();
  }

  void sealRanges() {
    ranges.sealAll();
  }

  void reportClock() {
    proposer.propose(new IncarnationCommand.ReportClock(), OutcomeCallback.IGNORED);
  }

  /** Stops serving, releases what can be released, and exits. */
  void drain() {
    draining = true;
    ranges.sealAll();
    snowflakes.values().forEach(SnowflakeGenerator::release);
    if (link != null) {
      proposer.propose(new IssuerCommand.Leave(), OutcomeCallback.IGNORED);
    }
    later(DRAIN_MILLIS_MAX, () -> member.halted(this));
  }

  private SnowflakeGenerator snowflake(WorkerClass workerClass) {
    return snowflakes.computeIfAbsent(
        workerClass, absent -> new SnowflakeGenerator(world, this, absent));
  }

  List<RangeGenerator.Holding> rangesHeld() {
    return ranges.held();
  }

  /** Returns the namespace from the process's own replica or cache, or null if it isn't there. */
  @Nullable NamespaceRecord namespace(NamespaceName name) {
    if (link != null) {
      return link.namespace(name);
    }
    Replica replica = member.replica();
    return replica == null ? null : replica.namespace(name);
  }

  void updateReplicatedTime(long replicatedTimeMillis) {
    SimulatedClock clock = member.clock();
    if (replicatedTimeMillis > knownReplicatedMillis
        && clock.wallMillis() - replicatedTimeMillis <= ClockLeadRecord.JUMP_MILLIS_MAX) {
      clockOffsetMillis = replicatedTimeMillis - clock.bootMillis();
    }
    knownReplicatedMillis = Math.max(knownReplicatedMillis, replicatedTimeMillis);
  }

  /** Returns how far a reading of the wall clock has outrun boot time. */
  long leadMillis(long clockMillis) {
    return clockMillis - clockOffsetMillis - member.clock().bootMillis();
  }

  /** Returns the end of a date that this process chooses now. A date lasts a simulated hour. */
  long dateEndMillis() {
    return new SimulatedCalendar(0).at(knownReplicatedMillis).window().endMillis();
  }

  /**
   * Returns the window end to request. It is some time after the earliest start, which is in the
   * future if the time line was used up early. It is capped at the bound after the last known
   * replicated time. If the clock is beyond that bound, the request will be rejected.
   *
   * @param startMillis the earliest start of the window, as far as the process knows
   */
  long windowEndWanted(long startMillis) {
    long clockMillis = member.clock().wallMillis();
    long from = Math.max(startMillis, Math.max(clockMillis, knownReplicatedMillis));
    long wanted = from + world.scenario.windowMillis();
    long latest = knownReplicatedMillis + WindowCommand.WINDOW_AHEAD_MILLIS_MAX;
    return clockMillis < latest ? Math.min(wanted, latest) : wanted;
  }

  HeldSince holdingFromNow() {
    SimulatedClock clock = member.clock();
    return new HeldSince(clock.monotonicMillis(), clock.bootMillis(), world.scheduler.nowMillis());
  }

  boolean hasExpired(HeldSince since) {
    SimulatedClock clock = member.clock();
    long monotonicMillis = clock.monotonicMillis() - since.monotonicMillis();
    long bootMillis = clock.bootMillis() - since.bootMillis();
    long ageMillis =
        world.scenario.mutant() == Mutant.SLEEP_UNNOTICED
            ? monotonicMillis
            : Math.max(monotonicMillis, bootMillis);
    return ageMillis >= world.scenario.holdMillisMax();
  }

  /**
   * Whether the rules in the process's replica are known to be current, because the replica has
   * caught up with a recent linearizable read. Also starts the next read in time.
   */
  boolean isConfirmed() {
    HeldSince last = confirmed;
    long nowMillis = world.scheduler.nowMillis();
    if (last == null || nowMillis - last.trueMillis() > world.scenario.holdMillisMax() / 4) {
      confirm();
    }
    return last != null && !hasExpired(last);
  }

  private void confirm() {
    if (link != null) {
      link.poll();
      return;
    }
    if (confirming) {
      return;
    }
    confirming = true;
    HeldSince requestedAt = holdingFromNow();
    world.raft.readIndex(this, index -> reach(index, requestedAt));
    later(READ_MILLIS_MAX, () -> confirming = false); // The request or its response may be lost.
  }

  private void reach(long index, HeldSince requestedAt) {
    Replica replica = member.replica();
    boolean applied = replica != null && replica.applied() >= index;
    if (applied || world.scenario.mutant() == Mutant.CONFIRMED_BEFORE_APPLIED) {
      confirmedSince(requestedAt);
    } else if (!hasExpired(requestedAt)) {
      later(READ_LOOK_MILLIS, () -> reach(index, requestedAt));
    }
  }

  void confirmedSince(HeldSince requestedAt) {
    HeldSince last = confirmed;
    confirmed = last != null && last.trueMillis() > requestedAt.trueMillis() ? last : requestedAt;
  }

  void onReplies(Logged.ClientCall call, List<Reply> replies) {
    proposer.onReplies(call, replies);
  }

  void superseded() {
    world.coverage.saw(Happening.HALTED_AS_SUPERSEDED);
    world.trace.note("%s halts: superseded", this);
    member.halted(this);
  }

  void removed() {
    world.coverage.saw(Happening.HALTED_AS_REMOVED);
    world.trace.note("%s halts: removed", this);
    member.halted(this);
  }

  /** Handles an impossible or unrecoverable condition. */
  void fault(String detail) {
    world.trace.note("%s halts: %s", this, detail);
    member.halted(this);
  }

  /** Runs a task after a delay, unless the process has exited by then. */
  void later(long delayMillis, Runnable action) {
    world.scheduler.after(delayMillis, () -> wake(action));
  }

  /** Runs a task now, or when the process resumes. */
  void wake(Runnable action) {
    if (alive && paused) {
      deferred.add(action);
    } else if (alive) {
      action.run();
    }
  }

  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
    List<Runnable> late = new ArrayList<>(deferred);
    deferred.clear();
    late.forEach(this::wake);
  }

  void kill() {
    alive = false;
    deferred.clear();
  }

  @Override
  public String toString() {
    return "%s/%s".formatted(member.name(), incarnation);
  }
}
