package io.tidemark.node.recovery.archive.admin;

import io.tidemark.clock.Ticker;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveOutcome.ArchiveSet;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.recovery.archive.ArchiveControl;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.HistoryStatus;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Enables the archive, changes its mode and reports on it. Every change is repeatable. The leader's
 * writer completes a change in the background, and {@link #status} shows how far it is.
 */
public final class ArchiveService {
  /** How long a request waits for the writer. The base of a large state takes longer. */
  private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** A healthy archive in async mode stays within this lag. */
  public static final long CAUGHT_UP_LAG_MILLIS_MAX = 2_000;

  private final ClientCommands commands;
  private final ClusterState state;
  private final ArchiveControl control;
  private final Ticker ticker;

  /**
   * @param state must be ungated, because this service ends an outage
   */
  public ArchiveService(
      ClientCommands commands, ClusterState state, ArchiveControl control, Ticker ticker) {
    this.commands = commands;
    this.state = state;
    this.control = control;
    this.ticker = ticker;
  }

  /**
   * The archive's setting and progress.
   *
   * @param pendingMode takes effect once the archive knows of the change
   * @param everEnabled whether objects may exist, because disabling deletes none
   * @param forced whether the cluster has ever left sync mode by force
   * @param index the log index at which the setting was read
   * @param writer null if the archive is off, or no leader reports on it
   */
  public record Status(
      ArchiveMode mode,
      @Nullable ArchiveMode pendingMode,
      boolean everEnabled,
      boolean forced,
      long index,
      @Nullable ArchiveStatus writer) {

    /** Returns whether the archive is known to have a base and a segment that names it. */
    public boolean isRestorable() {
      return writer != null && writer.base() != null && writer.archivedIndex() >= 0;
    }
  }

  /** Returns the status. Needs a quorum, but not the store. */
  public Status status() {
    state.catchUp();
    return appliedStatus();
  }

  /** Like {@link #status}, with the setting that this node has applied. Needs no quorum. */
  public Status appliedStatus() {
    record Setting(@Nullable ArchiveRecord archive, long index) {}
    Setting setting =
        state.readLocal(
            view -> new Setting(ArchiveRecord.of(view), view.cluster().applied().index()));
    return statusOf(setting.archive(), setting.index());
  }

  /** See {@link ArchiveControl#history}. */
  public HistoryStatus history() {
    return control.history();
  }

  /** Returns whether this node has an archive location, whatever the mode. */
  public boolean isConfigured() {
    return control.localStatus().location() != null;
  }

  /**
   * Starts archiving, unless the cluster does already. It stays in async mode if the first base
   * outlasts the request.
   *
   * @param mode null to keep the mode of an enabled archive
   */
  public Status enable(RequestContext context, @Nullable ArchiveMode mode) {
    Status status = status();
    if (status.mode() == ArchiveMode.OFF) {
      ArchiveSet enabled = propose(context, new ArchiveCommand.Enable(control.prepare()));
      boolean archived = awaitWriter(writer -> writer.archivedIndex() >= enabled.index());
      return archived && mode == ArchiveMode.SYNC
          ? statusOf(propose(context, new ArchiveCommand.SetMode(mode, false)))
          : statusOf(enabled);
    }
    // Setting the mode in effect cancels a pending change, such as a disable.
    ArchiveMode next =
        mode == null
                || (mode == ArchiveMode.SYNC
                    && writer().filter(ArchiveService::isCaughtUp).isEmpty())
            ? status.mode()
            : mode;
    return change(context, status.mode(), new ArchiveCommand.SetMode(next, false));
  }

  /**
   * Changes the mode; {@link ArchiveMode#OFF} disables the archive.
   *
   * @param force whether to leave the mode in effect without waiting for the archive
   */
  public Status setMode(RequestContext context, ArchiveMode mode, boolean force) {
    ArchiveMode current = state.read(ArchiveRecord::modeOf);
    if (current == ArchiveMode.OFF) {
      if (mode == ArchiveMode.OFF) {
        return appliedStatus();
      }
      throw ProblemException.refused(
          Problem.Code.ARCHIVE_CONFLICT,
          "the archive is not enabled; run: tidemark archive enable --mode " + mode.word());
    }
    if (current == ArchiveMode.ASYNC
        && mode == ArchiveMode.SYNC
        && !awaitWriter(ArchiveService::isCaughtUp)) {
      throw ProblemException.unavailable(
          Problem.Code.ARCHIVE_UNAVAILABLE,
          "the archive has not caught up, so sync mode would stop the cluster; see: tidemark"
              + " archive status");
    }
    return change(context, current, new ArchiveCommand.SetMode(mode, force));
  }

  /**
   * A request to stay in sync mode gets one attempt. During an outage, a retry would pass as soon
   * as an operator has forced the gate open, and would close it again.
   */
  private Status change(
      RequestContext context, ArchiveMode current, ArchiveCommand.SetMode command) {
    return statusOf(
        current == ArchiveMode.SYNC && command.mode() == ArchiveMode.SYNC
            ? commands.proposeWithoutRetry(context, command, ArchiveSet.class).outcome()
            : propose(context, command));
  }

  private static boolean isCaughtUp(ArchiveStatus writer) {
    return writer.archivedIndex() >= 0
        && writer.error() == null
        && writer.lagMillis() <= CAUGHT_UP_LAG_MILLIS_MAX;
  }

  private ArchiveSet propose(RequestContext context, ArchiveCommand command) {
    return commands.untilDecided(context, command, ArchiveSet.class).outcome();
  }

  private Status statusOf(ArchiveSet set) {
    return statusOf(set.archive(), set.index());
  }

  private Status statusOf(@Nullable ArchiveRecord archive, long index) {
    if (archive == null) {
      return new Status(ArchiveMode.OFF, null, false, false, index, null);
    }
    ArchiveRecord.Pending pending = archive.pending();
    return new Status(
        archive.mode(),
        pending == null ? null : pending.mode(),
        /* everEnabled= */ true,
        archive.forced(),
        index,
        archive.isEnabled() ? writer().orElse(null) : null);
  }

  /** Returns whether the writer has met the condition in time. */
  private boolean awaitWriter(Predicate<ArchiveStatus> condition) {
    long deadline = ticker.nanos() + WAIT_NANOS_MAX;
    while (writer().filter(condition).isEmpty()) {
      if (ticker.nanos() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }

  private Optional<ArchiveStatus> writer() {
    try {
      return Optional.of(control.status()).filter(ArchiveStatus::writing);
    } catch (ProblemException _) {
      return Optional.empty(); // An election is in progress.
    }
  }
}
