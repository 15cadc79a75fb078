package io.tidemark.core.time;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventChain.Actor;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.window.WindowCommand;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides time commands, and refuses others while {@link Transition} holds a step. */
public final class TimeRules {

  private TimeRules() {}

  /** Returns the rejection of a command that has to wait for the end of a hold, or null. */
  public static @Nullable Rejected refusal(Transition transition, Command command) {
    TimeStepRecord step = TimeStepRecord.of(transition.view());
    return !step.isHeld() || worksWhileHeld(command)
        ? null
        : Rejected.of(
            RejectionReason.TIME_HELD,
            step.describeHold(transition.cluster(), transition.replicatedTimeMillis()));
  }

  /**
   * These keep the cluster operable, or give something back. A change of the limit is not among
   * them, because it could take the step without a confirmation.
   */
  private static boolean worksWhileHeld(Command command) {
    return switch (command) {
      case TimeCommand.AcceptStep _,
          IncarnationCommand _,
          IssuerCommand _,
          ArchiveCommand _,
          EncryptionCommand _,
          EventCommand _,
          AccessCommand.BootstrapAccess _,
          AccessCommand.ResetRootKey _,
          AccessCommand.RevokeKey _,
          AccessCommand.ConfirmSecret _,
          AccessCommand.NoteKeyUse _,
          LineCommand.SealRange _,
          WindowCommand.ReleaseWorker _,
          CompensationCommand.EndCall _ ->
          true;
      default -> false;
    };
  }

  public static Outcome decide(Transition transition, Envelope envelope, TimeCommand command) {
    return switch (command) {
      case TimeCommand.SetStepLimit c -> setLimit(transition, envelope, c);
      case TimeCommand.AcceptStep c -> accept(transition, envelope, c.confirmedMillis());
    };
  }

  private static Outcome setLimit(
      Transition transition, Envelope envelope, TimeCommand.SetStepLimit limit) {
    boolean recordsChoice = transition.featureLevel() >= FeatureLevel.CLOCK_LEADS;
    boolean resets = recordsChoice && limit.equals(TimeCommand.SetStepLimit.DEFAULT);
    if (!resets && !limit.isValid()) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND, "the step limit must be " + TimeCommand.SetStepLimit.RANGE);
    }
    TimeStepRecord step = TimeStepRecord.of(transition.view());
    long millis = resets ? TimeStepRecord.DEFAULT.limitMillis() : limit.millis();
    if (step.limitMillis() != millis || step.limitsJumps(transition.featureLevel()) != resets) {
      transition.put(
          TimeStepRecord.TABLE, OneRow.KEY, step.withLimit(millis, recordsChoice && !resets));
      long former = step.limitsJumps(transition.featureLevel()) ? 0 : step.limitMillis();
      EventChain.addChange(
          transition,
          actor(transition, envelope),
          "time.limited",
          transition.cluster().clusterId(),
          new EventText().put("step_limit_millis", limit.millis()),
          List.of(
              new FieldChange(
                  "step_limit_millis", Long.toString(former), Long.toString(limit.millis()))));
    }
    return running(transition);
  }

  private static Outcome accept(Transition transition, Envelope envelope, long confirmedMillis) {
    TimeStepRecord step = TimeStepRecord.of(transition.view());
    if (!step.isHeld()) {
      return running(transition);
    }
    long toleranceMillis = TimeCommand.AcceptStep.TOLERANCE.toMillis();
    if (confirmedMillis < step.heldMillis() - toleranceMillis
        || confirmedMillis > step.heldMillis() + toleranceMillis) {
      return Rejected.of(
          RejectionReason.PRECONDITION_FAILED,
          "most voters' clocks say %s, not %s; correct them, or confirm their time"
              .formatted(
                  Instant.ofEpochMilli(step.heldMillis()), Instant.ofEpochMilli(confirmedMillis)));
    }
    long stepMillis = step.heldMillis() - transition.replicatedTimeMillis();
    transition.takeHeldStep();
    EventChain.add(
        transition,
        actor(transition, envelope),
        "time.accepted",
        transition.cluster().clusterId(),
        new EventText().put("step_millis", stepMillis));
    return running(transition);
  }

  private static Outcome running(Transition transition) {
    return new TimeOutcome.TimeRunning(
        transition.replicatedTimeMillis(), TimeStepRecord.of(transition.view()).limitMillis());
  }

  private static Actor actor(Transition transition, Envelope envelope) {
    Actor caller = EventRules.actor(transition, envelope);
    return new Actor(
        TenantId.DEFAULT, caller.principal(), caller.requestId(), caller.clockMillis());
  }
}
