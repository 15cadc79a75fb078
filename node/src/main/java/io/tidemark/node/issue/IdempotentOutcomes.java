package io.tidemark.node.issue;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.series.SeriesRules;
import io.tidemark.core.state.IdempotencyRecord;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.node.issue.IdempotentStep.CatchUp;
import io.tidemark.node.issue.IdempotentStep.Finish;
import io.tidemark.node.issue.IdempotentStep.Propose;
import io.tidemark.node.issue.IdempotentStep.Verdict;
import io.tidemark.node.issue.period.DocumentDates;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Turns the outcomes of an idempotent request's commands into IDs or problems. Never blocks. */
record IdempotentOutcomes(IssuingContext context, IssueRequest request) {

  /** The suggested wait at the record limit, after which some records have probably expired. */
  private static final int RETRY_AFTER_SECONDS = 3_600;

  /** Returns whether neither a newer rule nor a later period could change the outcome. */
  static boolean isFinal(Propose step, Proposal.Decided decided) {
    return !(decided.outcome() instanceof Outcome.Rejected rejected)
        || rejected.reason() == RejectionReason.KEY_REUSED
        || isFull(step, rejected);
  }

  /** Returns the request's result, or why this node must catch up first. */
  Verdict verdict(Propose step, Proposal.Decided decided) {
    return switch (decided.outcome()) {
      case SeriesOutcome.Taken taken -> Finish.with(numbers(taken, false, Optional.empty()));
      case IdempotentOutcome.Executed(IdempotencyRecord stored, boolean isReplay, long kept)
          when stored.outcome() instanceof SeriesOutcome.Taken taken ->
          Finish.with(numbers(taken, isReplay, until(kept)));
      case IdempotentOutcome outcome -> format(step, outcome);
      case Outcome.Rejected rejected
          when rejected.reason() == RejectionReason.STALE_GENERATION
              || rejected.reason() == RejectionReason.NAMESPACE_NOT_FOUND ->
          CatchUp.TO_PROPOSE;
      case Outcome.Rejected rejected when isFull(step, rejected) ->
          Finish.with(Problem.limited(rejected.detail(), RETRY_AFTER_SECONDS));
      case Outcome.Rejected rejected ->
          Finish.with(
              request.date() == null
                  ? Problem.of(rejected)
                  : DatedNumbers.refusal(decided, step.span()));
      default ->
          throw new IllegalStateException(
              "%s had the unexpected outcome %s".formatted(step.command(), decided.outcome()));
    };
  }

  /** Returns whether the rejection is due to the limit on idempotency records, which expire. */
  private static boolean isFull(Propose step, Outcome.Rejected rejected) {
    return step.command() instanceof IdempotentCommand.Execute
        && rejected.reason() == RejectionReason.LIMIT_REACHED
        && !SeriesRules.isFull(rejected);
  }

  private Verdict format(Propose step, IdempotentOutcome outcome) {
    NamespaceRecord namespace = step.namespace();
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    if (namespace == null || rule == null) {
      return Finish.with(storedIds(outcome));
    }
    return isPrintable(outcome, namespace)
        ? Finish.with(numbers(outcome, namespace, rule))
        : CatchUp.TO_FORMAT;
  }

  /**
   * Returns whether this node has the rule that the numbers were issued under. A replay succeeds
   * regardless of the rule, but a namespace that has issued numbers keeps all its templates.
   */
  private static boolean isPrintable(IdempotentOutcome outcome, NamespaceRecord namespace) {
    DocumentDetails replayed =
        switch (outcome) {
          case IdempotentOutcome.Executed o
              when o.replayed()
                  && o.stored().outcome() instanceof LineOutcome.RangeReserved reserved ->
              reserved.details();
          case IdempotentOutcome.RefBound o when o.replayed() -> o.ref().details();
          default -> null;
        };
    return replayed == null
        || (namespace.isFrozen() && replayed.templateVersion() <= namespace.templateVersion());
  }

  /** Counts the values of unprinted series. They are formatted only when they are written. */
  private IssuedIds numbers(SeriesOutcome.Taken taken, boolean isReplay, Optional<Instant> until) {
    if (!isReplay) {
      context.metrics().issued(Kind.SEQUENCE, request.count());
    }
    return new IssuedIds(
        text -> {
          taken.values().forEach(value -> text.add(Long.toString(value)));
          if (request.seriesList().isEmpty() && taken.step() == 1) {
            text.markRun();
          }
        },
        isReplay,
        until);
  }

  /** Formats and counts the values of a sequence. */
  private IssuedIds numbers(
      IdempotentOutcome outcome, NamespaceRecord namespace, SequenceRule rule) {
    return switch (outcome) {
      case IdempotentOutcome.Executed(IdempotencyRecord stored, boolean isReplay, long kept)
          when stored.outcome() instanceof LineOutcome.RangeReserved reserved -> {
        context.metrics().issued(Kind.SEQUENCE, (int) reserved.range().count());
        yield IssuedIds.of(
            context
                .printing()
                .ids(
                    namespace,
                    reserved.label(),
                    reserved.range(),
                    stored.epoch(),
                    reserved.details()),
            isReplay,
            until(kept));
      }
      case IdempotentOutcome.RefBound(_, RefRecord ref, boolean isReplay) -> {
        if (!isReplay) {
          context.metrics().issued(Kind.SEQUENCE, 1);
        }
        List<String> ids =
            context
                .printing()
                .ids(namespace, ref.label(), ref.range(rule), ref.epoch(), ref.details());
        IssuedIds issued = ofDocument(ids, ref, isReplay);
        yield isReplay ? withDateWarning(issued, namespace, ref) : issued;
      }
      // Issued by a tenant's implicit default, which this sequence has replaced since.
      default -> storedIds(outcome);
    };
  }

  /** A ref that comes back with another date is probably meant for another document. */
  private IssuedIds withDateWarning(IssuedIds issued, NamespaceRecord namespace, RefRecord ref) {
    DocumentDate asked = request.date();
    if (asked == null) {
      return issued;
    }
    DocumentDate known =
        DocumentDates.of(namespace, Document.of(namespace, RefKey.of(namespace, ref.ref()), ref));
    return known == null || known.overlaps(asked)
        ? issued
        : issued.withWarning(
            "this ref already has a document with the date %s, so the date %s was ignored; a new document needs a new ref"
                .formatted(known, asked));
  }

  /** Returns IDs of other kinds, which are stored as text and were counted when generated. */
  private IssuedIds storedIds(IdempotentOutcome outcome) {
    return switch (outcome) {
      case IdempotentOutcome.Executed(IdempotencyRecord stored, boolean isReplay, long kept)
          when stored.outcome() instanceof IdempotentOutcome.IdsKept(List<String> ids) ->
          IssuedIds.of(ids, isReplay, until(kept));
      case IdempotentOutcome.RefBound(_, RefRecord ref, boolean isReplay) ->
          ofDocument(List.of(ref.entry().id()), ref, isReplay);
      default -> throw new IllegalStateException("unexpected outcome: " + outcome);
    };
  }

  private static IssuedIds ofDocument(List<String> ids, RefRecord ref, boolean isReplay) {
    return new IssuedIds(
        text -> text.addAll(ids), isReplay, Optional.empty(), ref.isCancelled(), List.of());
  }

  private Optional<Instant> until(long keptMillis) {
    return Optional.of(context.wall().instant().plusMillis(keptMillis));
  }
}
