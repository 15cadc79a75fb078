package io.tidemark.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.state.ClockLeadRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Checks incarnations, windows, stamps and replicated time. */
final class TimeLedger {

  private record Held(WindowOwner line, IncarnationNumber by) {}

  private record Ticked(WindowOwner line, long tick, int counter) {}

  private static final class TimeLine {
    private long endMillis;
    private long stampedEndMillis;
    private TimeWindow last = TimeWindow.EMPTY;
    private IncarnationNumber lastHolder = IncarnationNumber.NONE;
    private NodeName lastNode = new NodeName("nobody");
  }

  private final Coverage coverage;
  private final boolean fencing;
  private final Map<IncarnationNumber, String> processes = new HashMap<>();
  private final Map<NodeName, IncarnationNumber> current = new HashMap<>();
  private final Map<WindowOwner, TimeLine> timeLines = new HashMap<>();
  private final Map<Held, TreeMap<Long, TimeWindow>> windows = new HashMap<>();
  private final Set<Ticked> issued = new HashSet<>();
  private final Map<NodeName, Long> reports = new HashMap<>();

  /** By voter, the latest time that a clock has reached without jumping. */
  private final Map<NodeName, Long> elapsedTo = new HashMap<>();

  /** From where a jump is measured; absent while the next step has no such limit. */
  private OptionalLong jumpStartMillis = OptionalLong.empty();

  private Set<NodeName> voters = Set.of();
  private long replicatedTimeMillis;

  TimeLedger(Coverage coverage, boolean fencing) {
    this.coverage = coverage;
    this.fencing = fencing;
  }

  long replicatedTimeMillis() {
    return replicatedTimeMillis;
  }

  /** A restored cluster begins at the replicated time of its backup. */
  void beginAt(long millis) {
    replicatedTimeMillis = millis;
  }

  void membersAre(Set<NodeName> voting, Set<NodeName> listening) {
    voters = Set.copyOf(voting);
    current.keySet().removeIf(node -> !voting.contains(node) && !listening.contains(node));
    reports.keySet().retainAll(voters);
  }

  /** Records the proposer's clock, and checks the resulting replicated time. */
  void passed(Envelope envelope, Reply reply) {
    boolean accepted =
        !(reply.outcome() instanceof Outcome.Rejected rejected)
            || isClockAccepted(envelope.command(), rejected.reason());
    if (accepted && voters.contains(envelope.proposer())) {
      reports.put(envelope.proposer(), envelope.clockMillis());
    }
    long now = reply.replicatedTimeMillis();
    if (now < replicatedTimeMillis) {
      throw new InvariantViolation(
          Invariant.REPLICATED_TIME_RISES,
          "went back from %d to %d".formatted(replicatedTimeMillis, now));
    }
    if (now > replicatedTimeMillis) {
      long reached = reports.values().stream().filter(clock -> clock >= now).count();
      if (reached <= voters.size() / 2) {
        throw new InvariantViolation(
            Invariant.REPLICATED_TIME_FOLLOWS_MAJORITY,
            "%d was reached by %d of %d voters only: %s"
                .formatted(now, reached, voters.size(), reports));
      }
      if (replicatedTimeMillis > 0
          && now - replicatedTimeMillis > TimeStepRecord.DEFAULT.limitMillis()) {
        throw new InvariantViolation(
            Invariant.TIME_STEP_WITHIN_LIMIT,
            "jumped from %d to %d".formatted(replicatedTimeMillis, now));
      }
      replicatedTimeMillis = now;
    }
  }

  /**
   * Checks that an entry has not let replicated time follow a jump of the clocks. Each of its
   * commands has its own clock reading, and so takes its own step.
   */
  void checkJump(Entry entry, List<Reply> replies, View after) {
    for (int i = 0; i < replies.size(); i++) {
      Envelope envelope = entry.envelopes().get(i);
      elapsedTo.merge(envelope.proposer(), envelope.clockMillis() - entry.leadMillis(), Math::max);
      checkStep(replies.get(i).replicatedTimeMillis());
    }
    ClusterRecord cluster = after.cluster();
    long now = cluster.replicatedTimeMillis();
    checkStep(now);
    TimeStepRecord step = TimeStepRecord.of(after);
    jumpStartMillis =
        now > 0 && !step.restored() && step.limitsJumps(cluster.featureLevel())
            ? OptionalLong.of(Math.max(now, cluster.floor().timeMillis()))
            : OptionalLong.empty();
  }

  private void checkStep(long now) {
    if (jumpStartMillis.isEmpty()) {
      return;
    }
    long start = jumpStartMillis.getAsLong();
    long earliest = now - ClockLeadRecord.JUMP_MILLIS_MAX;
    long agreeing =
        voters.stream().filter(node -> elapsedTo.getOrDefault(node, 0L) >= earliest).count();
    if (start < earliest && agreeing <= voters.size() / 2) {
      throw new InvariantViolation(
          Invariant.CLOCK_JUMP_HELD,
          "jumped to %d, but time has elapsed only to %s".formatted(now, elapsedTo));
    }
    jumpStartMillis = OptionalLong.of(Math.max(start, now));
  }

  /** Whether the clock of a refused command counts. */
  private static boolean isClockAccepted(Command command, RejectionReason reason) {
    return switch (reason) {
      case UNKNOWN_FEATURE, NOT_A_MEMBER -> false;
      case SUPERSEDED_INCARNATION -> command instanceof IncarnationCommand.RegisterIncarnation;
      default -> true;
    };
  }

  void registered(Envelope envelope, IncarnationNumber number) {
    String process =
        envelope.command() instanceof IncarnationCommand.RegisterIncarnation(String nonce, _, _)
            ? nonce
            : "";
    assigned(number, process);
    current.put(envelope.proposer(), number);
  }

  void assigned(IncarnationNumber number, String process) {
    String holder = processes.putIfAbsent(number, process);
    if (holder != null && !holder.equals(process)) {
      throw new InvariantViolation(
          Invariant.INCARNATION_GIVEN_ONCE,
          "%s was given to process %s and to process %s".formatted(number, holder, process));
    }
  }

  void checkCurrent(Envelope envelope, Outcome granted) {
    IncarnationNumber latest = current.get(envelope.proposer());
    if (fencing && !envelope.incarnation().equals(latest)) {
      throw new InvariantViolation(
          Invariant.SUPERSEDED_GAINS_NOTHING,
          "incarnation %s of %s was granted %s after %s was registered"
              .formatted(envelope.incarnation(), envelope.proposer(), granted, latest));
    }
  }

  void granted(WindowOwner owner, Envelope envelope, TimeWindow window) {
    IncarnationNumber by = envelope.incarnation();
    TimeLine line = timeLines.computeIfAbsent(owner, ignored -> new TimeLine());
    if (line.last.equals(window) && line.lastHolder.equals(by)) {
      coverage.saw(Happening.WINDOW_REPEATED);
      return;
    }
    if (window.startMillis() < line.endMillis) {
      throw new InvariantViolation(
          Invariant.WINDOWS_DISJOINT,
          "%s was granted %s, but the line is used up to %d, by incarnation %s"
              .formatted(by, window, line.endMillis, line.lastHolder));
    }
    if (window.endMillis() > replicatedTimeMillis + WindowCommand.WINDOW_AHEAD_MILLIS_MAX) {
      throw new InvariantViolation(
          Invariant.WINDOW_WITHIN_BOUND,
          "%s at replicated time %d".formatted(window, replicatedTimeMillis));
    }
    if (!line.lastHolder.equals(IncarnationNumber.NONE)
        && !line.lastNode.equals(envelope.proposer())) {
      coverage.saw(Happening.WORKER_PASSED_ON);
    }
    line.endMillis = window.endMillis();
    line.last = window;
    line.lastHolder = by;
    line.lastNode = envelope.proposer();
    windows
        .computeIfAbsent(new Held(owner, by), ignored -> new TreeMap<>())
        .put(window.startMillis(), window);
  }

  /** The holder has released the number, so the rest of its windows has no owner. */
  void released(WorkerKey worker, IncarnationNumber by, long usedUntilMillis) {
    WindowOwner owner = new WindowOwner.Worker(worker);
    TimeLine line = timeLines.computeIfAbsent(owner, ignored -> new TimeLine());
    long usedEnd = Math.max(line.last.startMillis(), usedUntilMillis);
    line.endMillis = Math.max(usedEnd, line.stampedEndMillis);
    line.last = TimeWindow.EMPTY;
    TreeMap<Long, TimeWindow> held = windows.get(new Held(owner, by));
    if (held != null) {
      held.replaceAll((start, window) -> cut(window, usedUntilMillis));
    }
  }

  void stamped(WindowOwner owner, IncarnationNumber by, int unitMillis, WindowStamper.Stamp stamp) {
    long millis = stamp.tick() * unitMillis;
    TreeMap<Long, TimeWindow> held = windows.getOrDefault(new Held(owner, by), new TreeMap<>());
    Map.Entry<Long, TimeWindow> window = held.floorEntry(millis);
    if (window == null || millis >= window.getValue().endMillis()) {
      throw new InvariantViolation(
          Invariant.STAMP_INSIDE_WINDOW,
          "incarnation %s stamped tick %d of %s, outside of its windows %s"
              .formatted(by, stamp.tick(), owner, held.values()));
    }
    if (!issued.add(new Ticked(owner, stamp.tick(), stamp.counter()))) {
      throw new InvariantViolation(
          owner instanceof WindowOwner.Worker
              ? Invariant.SNOWFLAKE_ISSUED_ONCE
              : Invariant.STAMP_ISSUED_ONCE,
          "incarnation %s issued %s of %s again".formatted(by, stamp, owner));
    }
    TimeLine line = timeLines.computeIfAbsent(owner, ignored -> new TimeLine());
    line.stampedEndMillis = Math.max(line.stampedEndMillis, millis + 1);
  }

  private static TimeWindow cut(TimeWindow window, long endMillis) {
    return new TimeWindow(
        window.startMillis(),
        Math.max(window.startMillis(), Math.min(window.endMillis(), endMillis)));
  }
}
