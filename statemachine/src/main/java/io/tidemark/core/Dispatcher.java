package io.tidemark.core;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.KeyUpdateRules;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenRules;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationRules;
import io.tidemark.core.compensation.DestinationRules;
import io.tidemark.core.document.IdempotencyRules;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.EncryptionRules;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.incarnation.IncarnationRules;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerRules;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseRules;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.limit.LimitRules;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineRules;
import io.tidemark.core.line.RangeHistory;
import io.tidemark.core.line.SkipRules;
import io.tidemark.core.line.TimestampRules;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterRules;
import io.tidemark.core.register.RetentionSweep;
import io.tidemark.core.restore.RestoreCommand;
import io.tidemark.core.restore.ResumeRules;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesRules;
import io.tidemark.core.state.Transition;
import io.tidemark.core.tenant.FormerTenant;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.tenant.TenantGuard;
import io.tidemark.core.tenant.TenantRules;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.time.TimeRules;
import io.tidemark.core.transaction.CompensationSweep;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCompensations;
import io.tidemark.core.transaction.TransactionEnds;
import io.tidemark.core.transaction.TransactionRules;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowRules;

/**
 * Checks that the proposer may submit a command, and routes the command to the rules of its
 * subject.
 */
final class Dispatcher {

  private Dispatcher() {}

  static Outcome decide(Transition transition, Envelope envelope) {
    int needed = Math.max(envelope.featureLevel(), envelope.command().featureLevel());
    if (needed > transition.featureLevel() || envelope.command() instanceof Command.Unrecognized) {
      return Rejected.of(
          RejectionReason.UNKNOWN_FEATURE, FeatureLevel.tooLow(needed, transition.featureLevel()));
    }
    if (IssuerRules.isFromIssuer(transition, envelope)) {
      Rejected refusal = IssuerRules.refusal(transition, envelope);
      return refusal == null ? decideAdmitted(transition, envelope) : refusal;
    }
    boolean registers = envelope.command() instanceof IncarnationCommand.RegisterIncarnation;
    if (envelope.command() instanceof IncarnationCommand.FinishUpgrade finish) {
      return incarnation(transition, envelope, finish); // Valid even from a superseded process.
    }
    if (!transition.admits(envelope.proposer())) {
      return IncarnationRules.notAMember(transition, envelope);
    }
    if (!registers && !transition.isCurrent(envelope)) {
      return IncarnationRules.superseded(transition, envelope);
    }
    // The leader logs the archive's commands past its proposer, so they don't state its lead.
    if (!(envelope.command() instanceof ArchiveCommand)) {
      transition.reportLead(envelope.proposer(), envelope.clockMillis(), registers);
    }
    transition.reportClock(envelope.proposer(), envelope.clockMillis());
    return decideAdmitted(transition, envelope);
  }

  /** Decides a command whose proposer may submit it. */
  static Outcome decideAdmitted(Transition transition, Envelope envelope) {
    return TenantGuard.decide(transition, envelope, Dispatcher::route);
  }

  private static Outcome route(Transition transition, Envelope envelope) {
    Rejected held = TimeRules.refusal(transition, envelope.command());
    if (held != null) {
      return held;
    }
    return switch (envelope.command()) {
      case IncarnationCommand c -> incarnation(transition, envelope, c);
      case IssuerCommand c -> IssuerRules.decide(transition, envelope, c);
      case NamespaceCommand c -> namespace(transition, envelope, c);
      case LineCommand c -> line(transition, envelope, c);
      case SeriesCommand c -> SeriesRules.decide(transition, envelope, c);
      case WindowCommand c -> window(transition, envelope, c);
      case AccessCommand c -> access(transition, envelope, c);
      case TenantCommand c -> TenantRules.decide(transition, envelope, c);
      case IdempotentCommand c -> {
        RetentionSweep.occasionally(transition, envelope);
        yield IdempotencyRules.decide(transition, envelope, c);
      }
      case TransactionCommand c -> {
        RetentionSweep.occasionally(transition, envelope);
        yield TransactionRules.decide(transition, envelope, c);
      }
      case RegisterCommand c -> RegisterRules.decide(transition, envelope, c);
      case RestoreCommand.ResumeMatching c -> ResumeRules.resume(transition, envelope, c);
      case LeaseCommand c -> LeaseRules.decide(transition, envelope, c);
      case EventCommand.RecordDenials c ->
          EventRules.decide(transition, envelope, FormerTenant.reassign(transition, c));
      case EventCommand c -> EventRules.decide(transition, envelope, c);
      case CompensationCommand c -> compensation(transition, envelope, c);
      case LimitCommand.SetLimits c -> LimitRules.set(transition, c);
      case TimeCommand c -> TimeRules.decide(transition, envelope, c);
      case EncryptionCommand c -> EncryptionRules.decide(transition, envelope, c);
      case ArchiveCommand c -> ArchiveRules.decide(transition, envelope, c);
      default ->
          throw new BrokenInvariantException(
              "no rule decides " + envelope.command().getClass().getName());
    };
  }

  private static Outcome incarnation(
      Transition transition, Envelope envelope, IncarnationCommand command) {
    return switch (command) {
      case IncarnationCommand.RegisterIncarnation c ->
          IncarnationRules.register(transition, envelope, c);
      case IncarnationCommand.ReportClock _ -> cleanUp(transition);
      case IncarnationCommand.FinishUpgrade c ->
          IncarnationRules.finishUpgrade(transition, envelope, c);
    };
  }

  /** Removes expired state on each clock report, so that an idle cluster is cleaned up too. */
  private static Outcome cleanUp(Transition transition) {
    TransactionEnds.expireOverdue(transition, TransactionEnds.COUNT_BY_CLOCK_MAX);
    CompensationSweep.run(transition, TransactionEnds.COUNT_BY_CLOCK_MAX);
    RetentionSweep.run(transition);
    IssuerRules.prune(transition);
    IdEvents.endMinutes(transition, IdEvents.MINUTES_BY_CLOCK_MAX);
    EventChain.trim(transition, EventChain.DELETED_BY_CLOCK_MAX);
    transition.idempotencyRecords().scheduleExpiry(IdempotencyRules.DELETED_BY_CLOCK_MIN);
    return new IncarnationOutcome.ClockReported();
  }

  private static Outcome namespace(
      Transition transition, Envelope envelope, NamespaceCommand command) {
    return switch (command) {
      case NamespaceCommand.PutNamespace c -> {
        Outcome outcome =
            NamespaceRules.put(transition, envelope, c, new NamespaceContents(transition));
        if (outcome instanceof NamespaceOutcome.NamespacePut put) {
          RetentionSweep.ruleChanged(transition, put.namespace());
        }
        yield outcome;
      }
      case NamespaceCommand.DeleteNamespace c -> NamespaceRules.delete(transition, envelope, c);
    };
  }

  private static Outcome line(Transition transition, Envelope envelope, LineCommand command) {
    return switch (command) {
      case LineCommand.ReserveRange c -> LineRules.reserve(transition, envelope, c);
      case LineCommand.CreateCounter c -> createCounter(transition, envelope, c);
      case LineCommand.ReserveTimestamps c -> TimestampRules.reserve(transition, envelope, c);
      case LineCommand.SealRange c -> RangeHistory.seal(transition, envelope, c);
      case LineCommand.RaiseHighWaterMark c -> SkipRules.raise(transition, envelope, c);
      case LineCommand.SkipValues c -> SkipRules.skip(transition, envelope, c);
    };
  }

  private static Outcome createCounter(
      Transition transition, Envelope envelope, LineCommand.CreateCounter command) {
    // A change or a revival would have no event, and other nodes wouldn't learn of it.
    if (!command.put().precondition().equals(new Precondition.AbsentSince(0))) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "an increment can create namespace %s only if that name was never used"
              .formatted(command.put().namespace()));
    }
    Outcome outcome = namespace(transition, envelope, command.put());
    return outcome instanceof NamespaceOutcome.NamespacePut(NamespaceRecord created, _)
        ? LineRules.reserve(
            transition,
            envelope,
            new LineCommand.ReserveRange(
                created.name(),
                created.generation(),
                PeriodLabel.NONE,
                command.count(),
                command.count(),
                TimeWindow.EMPTY,
                LineCommand.Route.DIRECT))
        : outcome;
  }

  private static Outcome window(Transition transition, Envelope envelope, WindowCommand command) {
    return switch (command) {
      case WindowCommand.ExtendWindow c -> WindowRules.extend(transition, envelope, c);
      case WindowCommand.ClaimWorker c -> WindowRules.claim(transition, envelope, c);
      case WindowCommand.ReleaseWorker c -> WindowRules.release(transition, envelope, c);
    };
  }

  private static Outcome access(Transition transition, Envelope envelope, AccessCommand command) {
    return switch (command) {
      case AccessCommand.CreateKey c -> AccessRules.create(transition, envelope, c);
      case AccessCommand.UpdateKey c -> KeyUpdateRules.update(transition, envelope, c);
      case AccessCommand.RotateKey c -> AccessRules.rotate(transition, envelope, c);
      case AccessCommand.ConfirmSecret c -> AccessRules.confirm(transition, c);
      case AccessCommand.RevokeKey c -> AccessRules.revoke(transition, envelope, c);
      case AccessCommand.SetAccessMode c -> AccessRules.setMode(transition, envelope, c);
      case AccessCommand.ResetRootKey c -> AccessRules.resetRoot(transition, envelope, c);
      case AccessCommand.BootstrapAccess c -> AccessRules.bootstrap(transition, envelope, c);
      case AccessCommand.NoteKeyUse c -> AccessRules.noteUse(transition, c);
      case AccessCommand.TakeQuota c -> TenantRules.takeQuota(transition, envelope, c);
      case AccessCommand.PutTenant c -> TenantRules.put(transition, envelope, c);
      case AccessCommand.DeleteTenant c -> TenantRules.delete(transition, envelope, c);
      case TokenCommand c -> TokenRules.decide(transition, envelope, c);
    };
  }

  private static Outcome compensation(
      Transition transition, Envelope envelope, CompensationCommand command) {
    return switch (command) {
      case CompensationCommand.Register c ->
          TransactionCompensations.register(transition, envelope, c);
      case CompensationCommand.BeginCall c -> CompensationRules.begin(transition, envelope, c);
      case CompensationCommand.EndCall c -> CompensationRules.end(transition, envelope, c);
      case CompensationCommand.Retry c -> CompensationRules.retry(transition, envelope, c);
      case CompensationCommand.Dismiss c ->
          TransactionCompensations.dismiss(transition, envelope, c);
      case CompensationCommand.PutDestination c -> DestinationRules.put(transition, envelope, c);
      case CompensationCommand.DeleteDestination c ->
          DestinationRules.delete(transition, envelope, c);
    };
  }
}
