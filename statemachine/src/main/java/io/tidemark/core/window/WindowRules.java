package io.tidemark.core.window;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.value.WorkerRange;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Grants time windows to incarnations and to snowflake worker numbers. */
public final class WindowRules {

  /**
   * For how many ranges one incarnation may hold numbers of a class at a time. All tenants share a
   * class, so namespaces with many different ranges must not be able to occupy all of it.
   */
  static final int RANGES_HELD_MAX = 8;

  private WindowRules() {}

  public static Outcome extend(
      Transition transition, Envelope envelope, WindowCommand.ExtendWindow command) {
    return switch (command.owner()) {
      case WindowOwner.TimeLine(IncarnationNumber incarnation) ->
          extendTimeLine(transition, envelope, command, incarnation);
      case WindowOwner.Worker(WorkerKey worker) ->
          extendWorker(transition, envelope, command, worker);
    };
  }

  private static Outcome extendTimeLine(
      Transition transition,
      Envelope envelope,
      WindowCommand.ExtendWindow command,
      IncarnationNumber number) {
    ReadableTable<IncarnationNumber, IncarnationRecord> incarnations =
        transition.view().table(IncarnationRecord.TABLE);
    IncarnationRecord incarnation = incarnations.get(number);
    if (incarnation == null || !number.equals(envelope.incarnation())) {
      return notOwner("the time line of incarnation " + number, envelope);
    }
    Outcome outcome =
        grant(transition, envelope, command, incarnation.window(), incarnation.windowNonce());
    if (outcome instanceof WindowOutcome.WindowExtended(TimeWindow window)) {
      transition.put(
          IncarnationRecord.TABLE, number, incarnation.withWindow(window, envelope.nonce()));
    }
    return outcome;
  }

  private static Outcome extendWorker(
      Transition transition, Envelope envelope, WindowCommand.ExtendWindow command, WorkerKey key) {
    ReadableTable<WorkerKey, WorkerRecord> workers = transition.view().table(WorkerRecord.TABLE);
    WorkerRecord worker = workers.get(key);
    if (worker == null || !worker.isHeldBy(envelope.incarnation(), command.workers())) {
      return notOwner("worker " + key.number(), envelope);
    }
    if (isOlder(envelope, worker)) {
      return claimedSince(key);
    }
    Outcome outcome = grant(transition, envelope, command, worker.window(), worker.windowNonce());
    if (outcome instanceof WindowOutcome.WindowExtended(TimeWindow window)) {
      transition.put(
          WorkerRecord.TABLE,
          key,
          new WorkerRecord(
              worker.owner(), worker.node(), window, envelope.nonce(), worker.workers()));
    }
    return outcome;
  }

  /** Compare-and-set on the end of a time line. */
  private static Outcome grant(
      Transition transition,
      Envelope envelope,
      WindowCommand.ExtendWindow command,
      TimeWindow last,
      long lastNonce) {
    if (lastNonce == envelope.nonce() && last.endMillis() == command.newEndMillis()) {
      return new WindowOutcome.WindowExtended(last);
    }
    if (last.endMillis() != command.expectedEndMillis()) {
      return Rejected.of(
          RejectionReason.WINDOW_CONFLICT,
          "the window ends at %s, not at %s as expected; another process extended it"
              .formatted(at(last.endMillis()), at(command.expectedEndMillis())));
    }
    TimeWindow next = windowOrNull(transition, last.endMillis(), command.newEndMillis(), 1);
    return next == null
        ? clockOutOfBounds(transition, envelope, command.newEndMillis())
        : new WindowOutcome.WindowExtended(next);
  }

  /**
   * Claims a number. A new holder's window starts on a full second at or after the previous end.
   */
  public static Outcome claim(
      Transition transition, Envelope envelope, WindowCommand.ClaimWorker command) {
    ReadableTable<WorkerKey, WorkerRecord> workers = transition.view().table(WorkerRecord.TABLE);
    WorkerClass workerClass = command.workerClass();
    long now = transition.replicatedTimeMillis();
    WorkerRange range = command.workers();
    if (range != null && range.last() >= workerClass.size()) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "the class has no worker " + range.last());
    }
    WorkerChoice choice = new WorkerChoice(envelope, command, now);
    workers.scanGroup(
        new WorkerKey(workerClass, 0),
        key -> key.workerClass().equals(workerClass),
        choice::consider);
    WorkerKey owned = choice.owned();
    if (owned != null) {
      WorkerRecord worker = workers.get(owned);
      if (worker != null) {
        transition.put(WorkerRecord.TABLE, owned, worker.claimedAgain(envelope.nonce()));
        return new WindowOutcome.WorkerClaimed(owned, worker.window());
      }
    }
    if (range != null && choice.rangesHeld() >= RANGES_HELD_MAX) {
      return Rejected.of(
          RejectionReason.NO_WORKER_FREE,
          "node %s already holds worker numbers of this class for %d other ranges, which is the limit; give more namespaces the same workers"
              .formatted(envelope.proposer(), RANGES_HELD_MAX));
    }
    // Issuers come and go under new names, and would otherwise fill the class with unused rows.
    WorkerKey key =
        transition.admits(envelope.proposer())
            ? choice.best(workerClass)
            : choice.reused(workerClass);
    if (key == null && range != null) {
      return Rejected.of(
          RejectionReason.NO_WORKER_FREE,
          "all worker numbers in %s are in use; every node needs one for each range that its namespaces use, so widen workers, or retry when a window has ended"
              .formatted(range));
    }
    if (key == null) {
      return Rejected.of(
          RejectionReason.NO_WORKER_FREE,
          "all %d worker numbers of the class are within their windows; try again when one has ended"
              .formatted(workerClass.size()));
    }
    WorkerRecord old = workers.get(key);
    TimeWindow last = old == null ? TimeWindow.EMPTY : old.window();
    // In the cluster before a restore, the number's window may have lasted until the floor.
    long floor = transition.cluster().floor().timeMillis();
    TimeWindow window =
        windowOrNull(
            transition,
            Math.max(last.endMillis(), floor),
            command.windowEndMillis(),
            TimeWindow.UNIT_MILLIS_MAX);
    if (window == null) {
      return command.windowEndMillis() <= roundUp(floor, TimeWindow.UNIT_MILLIS_MAX)
          ? belowFloor(now, floor)
          : clockOutOfBounds(transition, envelope, command.windowEndMillis());
    }
    transition.put(
        WorkerRecord.TABLE,
        key,
        new WorkerRecord(
            envelope.incarnation(),
            envelope.proposer(),
            window,
            envelope.nonce(),
            command.workers()));
    return new WindowOutcome.WorkerClaimed(key, window);
  }

  public static Outcome release(
      Transition transition, Envelope envelope, WindowCommand.ReleaseWorker command) {
    ReadableTable<WorkerKey, WorkerRecord> workers = transition.view().table(WorkerRecord.TABLE);
    WorkerRecord worker = workers.get(command.worker());
    if (worker == null || !worker.isHeldBy(envelope.incarnation(), command.workers())) {
      return notOwner("worker " + command.worker().number(), envelope);
    }
    if (isOlder(envelope, worker)) {
      return claimedSince(command.worker());
    }
    TimeWindow window = worker.window();
    if (command.usedUntilMillis() > window.endMillis() || command.usedUntilMillis() < 0) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "stamping can't have ended at %s in a window that ends at %s"
              .formatted(at(command.usedUntilMillis()), at(window.endMillis())));
    }
    long end = Math.max(window.startMillis(), command.usedUntilMillis());
    TimeWindow used = new TimeWindow(window.startMillis(), end);
    transition.put(
        WorkerRecord.TABLE,
        command.worker(),
        new WorkerRecord(IncarnationNumber.NONE, worker.node(), used, 0, null));
    return new WindowOutcome.WorkerReleased();
  }

  /**
   * Returns the next window of a time line, or null if it would be empty or too far ahead of
   * replicated time.
   *
   * @param lastEndMillis the earliest allowed start
   */
  private static @Nullable TimeWindow windowOrNull(
      Transition transition, long lastEndMillis, long endMillis, int unitMillis) {
    long now = transition.replicatedTimeMillis();
    long start = roundUp(Math.max(lastEndMillis, now), unitMillis);
    long latest = now + WindowCommand.WINDOW_AHEAD_MILLIS_MAX;
    return now == 0 || endMillis > latest || endMillis <= start
        ? null
        : new TimeWindow(start, endMillis);
  }

  private static long roundUp(long millis, int unitMillis) {
    long past = millis % unitMillis;
    return past == 0 ? millis : millis - past + unitMillis;
  }

  /**
   * Returns whether the proposer claimed the number again after proposing this command. Such a
   * delayed command would change the wrong window.
   */
  private static boolean isOlder(Envelope envelope, WorkerRecord worker) {
    return envelope.nonce() < worker.windowNonce();
  }

  private static Rejected claimedSince(WorkerKey key) {
    return Rejected.of(
        RejectionReason.WINDOW_CONFLICT,
        "worker %d was claimed again after this was proposed".formatted(key.number()));
  }

  private static Rejected notOwner(String what, Envelope envelope) {
    return Rejected.of(
        RejectionReason.NOT_OWNER,
        "%s is not incarnation %s's".formatted(what, envelope.incarnation()));
  }

  private static Rejected belowFloor(long now, long floor) {
    return Rejected.of(
        RejectionReason.CLOCK_OUT_OF_BOUNDS,
        "this cluster was restored from a backup, and snowflakes up to %s may have been issued before; it issues them from then on, and replicated time is %s"
            .formatted(at(floor), at(now)));
  }

  private static Instant at(long millis) {
    return Instant.ofEpochMilli(millis);
  }

  private static Rejected clockOutOfBounds(
      Transition transition, Envelope envelope, long endMillis) {
    long now = transition.replicatedTimeMillis();
    String detail =
        now == 0
            ? "replicated time is not known before a majority of the voters has reported its clock"
            : ("node %s asks for a time window up to %s, which is not within the %d s after"
                    + " replicated time %s; its clock says %s: check its time synchronisation")
                .formatted(
                    envelope.proposer(),
                    at(endMillis),
                    WindowCommand.WINDOW_AHEAD_MILLIS_MAX / 1_000,
                    at(now),
                    at(envelope.clockMillis()));
    return Rejected.of(RejectionReason.CLOCK_OUT_OF_BOUNDS, detail);
  }
}
