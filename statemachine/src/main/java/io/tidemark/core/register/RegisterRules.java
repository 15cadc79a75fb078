package io.tidemark.core.register;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.EventFacts;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapLimit;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRules;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SkipRules;
import io.tidemark.core.line.SkippedSpans;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import java.util.List;

/** Decides the commands on the register. */
public final class RegisterRules {

  private RegisterRules() {}

  public static Outcome decide(Transition transition, Envelope envelope, RegisterCommand command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    if (namespace == null) {
      return NamespaceRules.notFound(command.namespace());
    }
    if (command.reason().length() > IdempotentCommand.CancelRef.REASON_LENGTH_MAX) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "the reason has more than %d characters"
              .formatted(IdempotentCommand.CancelRef.REASON_LENGTH_MAX));
    }
    return switch (command) {
      case RegisterCommand.Import c -> new ImportRules(transition, envelope, c).decide();
      case RegisterCommand.Resume c -> resume(transition, envelope, namespace, c);
      case RegisterCommand.CancelValue c -> CancelRules.byValue(transition, envelope, namespace, c);
      case RegisterCommand.CancelId c -> CancelRules.byId(transition, envelope, namespace, c);
      case RegisterCommand.ExplainGap c -> explain(transition, envelope, namespace, c);
    };
  }

  private static Outcome explain(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      RegisterCommand.ExplainGap command) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return LineRules.wrongKind(namespace);
    }
    if (command.reason().isBlank() || command.first() > command.last()) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "give a reason, and a last number that is not before the first");
    }
    for (long value : List.of(command.first(), command.last())) {
      if (value < 0 || value > SequenceRule.VALUE_MAX || rule.alignUp(value) != value) {
        return SkippedSpans.notSkipped(value);
      }
    }
    LineKey line = Lines.key(transition.view(), namespace, command.series(), command.label());
    if (line == null) {
      return SkippedSpans.notSkipped(command.first());
    }
    if (command.keepsReasons()
        && SkippedSpans.withOtherReason(
                transition.view(), line, command.first(), command.last(), command.reason())
            != null) {
      return Rejected.of(
          RejectionReason.PRECONDITION_FAILED, "the numbers have just been given another reason");
    }
    IdRange values = new IdRange(command.first(), command.last() + rule.step(), rule.step());
    int written = transition.written();
    long gaps = transition.view().table(GapRecord.TABLE).rows();
    Rejected refusal =
        SkippedSpans.explain(transition, line, values, command.reason(), envelope.principal());
    if (refusal != null) {
      return refusal;
    }
    if (transition.written() == written) {
      return new RegisterOutcome.Amended(true);
    }
    if (transition.view().table(GapRecord.TABLE).rows() > gaps
        && GapLimit.hasTooManyGaps(transition)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "the cluster has reached its limit of gap records; explain the whole gap, or else "
              + HistoryLimits.advice(transition.view()));
    }
    EventChain.add(
        transition,
        EventRules.actor(transition, envelope),
        "gap.explained",
        namespace.name().value(),
        EventFacts.values(
            rule.hasSeriesLines() ? command.series() : "",
            command.label(),
            command.first(),
            command.last(),
            values.count()));
    return new RegisterOutcome.Amended(false);
  }

  private static Outcome resume(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      RegisterCommand.Resume command) {
    Rejected refusal =
        NamespaceRules.outdated(namespace, command.namespace(), command.generation());
    if (refusal != null) {
      return refusal;
    }
    if (command.marks().size() > RegisterCommand.Resume.MARKS_MAX) {
      return tooMany();
    }
    if (!RestoreHistory.isHeld(transition.view(), namespace)) {
      return resumeRefs(transition, envelope, namespace);
    }
    long step = namespace.sequenceAt(namespace.templateVersion()).step();
    for (ForeignValue mark : command.marks()) {
      String invalid = mark.invalidIn(namespace, transition.replicatedTimeMillis());
      if (invalid != null) {
        return new Rejected(
            RejectionReason.RULE_INVALID, invalid, List.of(new FieldFault("after", invalid)));
      }
      Outcome outcome =
          SkipRules.skip(
              transition,
              envelope,
              new LineCommand.SkipValues(
                  namespace.name(),
                  namespace.generation(),
                  mark.details().series(),
                  mark.label(),
                  mark.period(),
                  mark.value() + step,
                  GapRecord.Cause.RESTORED,
                  ""));
      if (outcome instanceof Rejected) {
        return outcome;
      }
    }
    transition.put(
        ResumeRecord.TABLE,
        namespace.key(),
        ResumeRecord.of(transition.view(), namespace.key()).and(transition.cluster().epoch()));
    return resumed(transition, envelope, namespace, command.marks());
  }

  /**
   * Ends the hold on refs. That leaves no {@link ResumeRecord}, which would vouch for the last IDs
   * if the namespace became gapless.
   */
  private static Outcome resumeRefs(
      Transition transition, Envelope envelope, NamespaceRecord namespace) {
    RestoreHistory history = RestoreHistory.of(transition.view());
    if (!history.refHold().holds(namespace)) {
      return new RegisterOutcome.Resumed(false);
    }
    NamespacePattern pattern = NamespacePattern.of(namespace.key());
    Rejected full = history.withRefsResumed(pattern).store(transition, pattern);
    return full != null ? full : resumed(transition, envelope, namespace, List.of());
  }

  private static Outcome resumed(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      List<ForeignValue> marks) {
    List<EventText> lines =
        marks.stream()
            .map(mark ->
                new EventText()
                    .putIfAny("series", mark.details().series())
                    .putIfAny("period", mark.label().value())
                    .put("after", mark.value()))
            .toList();
    EventChain.add(
        transition,
        EventRules.actor(transition, envelope),
        "namespace.resumed",
        namespace.name().value(),
        new EventText().put("lines", lines));
    return new RegisterOutcome.Resumed(true);
  }

  static Rejected tooMany() {
    return Rejected.of(RejectionReason.BAD_COMMAND, "the command has too many rows");
  }
}
