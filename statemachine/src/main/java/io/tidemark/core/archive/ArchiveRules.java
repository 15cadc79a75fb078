package io.tidemark.core.archive;

import io.tidemark.core.archive.ArchiveRecord.Pending;
import io.tidemark.core.archive.ArchiveRecord.RestoreMark;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the archive's commands.
 *
 * <ol>
 *   <li>Unless it is forced, the gate opens only after the archive has the entry that announces it.
 *   <li>A writer's token covers no index after the writer's term.
 *   <li>Only a file that was restored from the archive carries a {@link RestoreMark}.
 * </ol>
 */
public final class ArchiveRules {
  private static final int ID_LENGTH_MAX = 64;

  private final Transition transition;
  private final Envelope envelope;

  private ArchiveRules(Transition transition, Envelope envelope) {
    this.transition = transition;
    this.envelope = envelope;
  }

  /**
   * Returns whether a command passes the gate while the archive is behind. These commands end an
   * outage, and grant no IDs: an incarnation issues nothing without a later window or range.
   */
  public static boolean isExempt(Command command) {
    return switch (command) {
      case IncarnationCommand.RegisterIncarnation _,
          ArchiveCommand.Claim _,
          ArchiveCommand.RecordLocations _,
          ArchiveCommand.FinishChange _,
          ArchiveCommand.Halt _ ->
          true;
      case ArchiveCommand.SetMode c -> c.force() && c.mode() != ArchiveMode.SYNC;
      default -> false;
    };
  }

  /**
   * Limits the writers' tokens to what is applied, before the first entry of a later term. The next
   * claim would be too late: a node that was rolled back has logged other entries by then.
   */
  public static void endTerm(Tables tables) {
    ArchiveRecord archive = ArchiveRecord.of(tables);
    if (archive != null) {
      long lastIndex = tables.cluster().applied().index();
      put(tables, archive.withChain(archive.chain().withTermEndedAt(lastIndex)));
    }
  }

  /**
   * Marks a state that was replayed from the archive, up to a fence.
   *
   * @throws IllegalStateException if the state has no archive, or can't be exact as claimed
   */
  public static void markRestored(Tables tables, long fence, boolean exact) {
    ArchiveRecord archive = ArchiveRecord.of(tables);
    if (archive == null || (exact && !archive.allowsExactRestore())) {
      throw new IllegalStateException("the archive setting doesn't allow this restore: " + archive);
    }
    put(tables, archive.after(fence, exact ? RestoreMark.EXACT : RestoreMark.INEXACT));
  }

  /**
   * Gives a restored cluster its setting. It continues after the fence of a marked state. A plain
   * backup has fenced nothing, so its cluster starts without an archive.
   */
  public static void restore(Tables tables) {
    ArchiveRecord archive = ArchiveRecord.of(tables);
    if (archive == null) {
      return;
    }
    if (archive.restoreMark() == RestoreMark.NONE) {
      tables.table(ArchiveRecord.TABLE).delete(OneRow.KEY);
    } else {
      put(tables, archive.after(archive.chain().fence(), RestoreMark.NONE));
    }
  }

  private static void put(Tables tables, ArchiveRecord archive) {
    tables.table(ArchiveRecord.TABLE).put(OneRow.KEY, archive);
  }

  public static Outcome decide(Transition transition, Envelope envelope, ArchiveCommand command) {
    ArchiveRules rules = new ArchiveRules(transition, envelope);
    ArchiveRecord archive = ArchiveRecord.of(transition.view());
    if (archive == null) {
      return command instanceof ArchiveCommand.Enable c ? rules.enable(null, c) : notEnabled();
    }
    return switch (command) {
      case ArchiveCommand.Enable c -> rules.enable(archive, c);
      case ArchiveCommand.SetMode c -> rules.setMode(archive, c);
      case ArchiveCommand.FinishChange c -> rules.finishChange(archive, c);
      case ArchiveCommand.Claim c ->
          rules.changeChain(archive, c.archiveId(), c.term(), archive.chain().with(c));
      case ArchiveCommand.RecordLocations c ->
          rules.changeChain(
              archive, c.archiveId(), c.term(), archive.chain().withLocations(c.locations()));
      case ArchiveCommand.Halt c -> rules.halt(archive, c);
    };
  }

  private Outcome enable(@Nullable ArchiveRecord before, ArchiveCommand.Enable command) {
    String id = command.archiveId();
    if (id.isEmpty() || id.length() > ID_LENGTH_MAX) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "an archive id has 1 to 64 characters");
    }
    if (before != null && before.isEnabled()) {
      return outcome(before);
    }
    ArchiveChain chain =
        before != null && before.id().equals(id)
            ? before.chain().withoutLocations()
            : ArchiveChain.EMPTY;
    boolean forced = before != null && before.forced();
    return change(
        "archive.enabled",
        new ArchiveRecord(id, ArchiveMode.ASYNC, null, forced, chain, null, RestoreMark.NONE));
  }

  private Outcome setMode(ArchiveRecord archive, ArchiveCommand.SetMode command) {
    ArchiveMode mode = command.mode();
    Pending pending = archive.pending();
    if (mode == archive.mode() && pending == null) {
      return outcome(archive);
    }
    if (!archive.isEnabled()) {
      return notEnabled();
    }
    if (mode == archive.mode() || mode == ArchiveMode.SYNC) {
      return change("archive.changed", archive.withMode(mode));
    }
    if (command.force()) {
      return change("archive.forced", archive.withForcedMode(mode));
    }
    if (pending != null && pending.mode() == mode) {
      return outcome(archive);
    }
    return change(
        "archive.change_requested",
        archive.withPending(new Pending(mode, transition.position().index())));
  }

  private Outcome finishChange(ArchiveRecord archive, ArchiveCommand.FinishChange command) {
    Pending pending = archive.pending();
    if (pending == null || pending.index() != command.index()) {
      return rejected("the change of entry %d is no longer pending".formatted(command.index()));
    }
    return change("archive.changed", archive.withMode(pending.mode()));
  }

  private Outcome changeChain(
      ArchiveRecord archive, String archiveId, long term, ArchiveChain next) {
    if (term != transition.position().term()) {
      return deposed(term);
    }
    if (!archive.isEnabled() || !archive.id().equals(archiveId)) {
      return notEnabled();
    }
    return store(archive.withChain(next));
  }

  private Outcome halt(ArchiveRecord archive, ArchiveCommand.Halt command) {
    return command.term() == transition.position().term()
        ? store(archive.withConflict(command.conflict()))
        : deposed(command.term());
  }

  /** Stores the setting, with an event that names the mode that it has or is about to have. */
  private Outcome change(String action, ArchiveRecord next) {
    Pending pending = next.pending();
    ArchiveMode mode = pending == null ? next.mode() : pending.mode();
    EventChain.Actor caller = EventRules.actor(transition, envelope);
    EventChain.addChange(
        transition,
        new EventChain.Actor(
            TenantId.DEFAULT, caller.principal(), caller.requestId(), caller.clockMillis()),
        action,
        next.id(),
        new EventText().put("mode", mode.word()),
        changes(ArchiveRecord.of(transition.view()), next));
    return store(next);
  }

  private static List<FieldChange> changes(@Nullable ArchiveRecord before, ArchiveRecord next) {
    return Stream.of(
            new FieldChange(
                "mode", before == null ? null : before.mode().word(), next.mode().word()),
            new FieldChange(
                "pending_mode", before == null ? null : pendingMode(before), pendingMode(next)))
        .filter(change -> !Objects.equals(change.from(), change.to()))
        .toList();
  }

  private static @Nullable String pendingMode(ArchiveRecord archive) {
    Pending pending = archive.pending();
    return pending == null ? null : pending.mode().word();
  }

  private Outcome store(ArchiveRecord next) {
    transition.put(ArchiveRecord.TABLE, OneRow.KEY, next);
    return outcome(next);
  }

  private Outcome outcome(ArchiveRecord archive) {
    return new ArchiveOutcome.ArchiveSet(archive, transition.position().index());
  }

  private static Rejected notEnabled() {
    return rejected("the archive is not enabled; enable it first");
  }

  private static Rejected deposed(long term) {
    return rejected("the leader of term %d is deposed".formatted(term));
  }

  private static Rejected rejected(String detail) {
    return Rejected.of(RejectionReason.PRECONDITION_FAILED, detail);
  }
}
