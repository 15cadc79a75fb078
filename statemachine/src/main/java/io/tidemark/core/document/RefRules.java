package io.tidemark.core.document;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRules;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides the commands on documents that have a ref.
 *
 * <ol>
 *   <li>A ref has one ID for as long as its document is kept, also after it was cancelled.
 *   <li>The text of a ref can be erased, but not the hash by which it is found.
 * </ol>
 */
final class RefRules {

  private RefRules() {}

  static Outcome bind(Transition transition, Envelope envelope, IdempotentCommand.BindRef command) {
    LineCommand.ReserveRange reservation = command.reservation();
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), reservation.namespace());
    if (namespace == null) {
      return NamespaceRules.notFound(reservation.namespace());
    }
    RefKey key = RefKey.of(namespace, command.ref());
    RefRecord known =
        RefRecords.live(transition.view(), namespace, key, transition.replicatedTimeMillis());
    if (known != null) {
      return known.details().series().equals(reservation.details().series())
          ? replay(namespace, known, reservation.details().corrects())
          : Rejected.of(
              RejectionReason.REF_CONFLICT,
              "this ref has a number in series '%s' of namespace %s; a ref is unique across all series, so give each document its own"
                  .formatted(known.details().series(), namespace.name()));
    }
    Rejected refusal =
        refusal(
            transition,
            namespace,
            command.ref(),
            reservation.countMin() == 1 && reservation.countWanted() == 1);
    if (refusal == null) {
      refusal =
          Corrections.refusalOfNew(
              transition.view(), key.tenant(), reservation.details().corrects(), 1);
    }
    Outcome outcome =
        refusal != null ? refusal : LineRules.reserveForOne(transition, envelope, reservation);
    if (!(outcome instanceof LineOutcome.RangeReserved reserved)) {
      return outcome;
    }
    RefRecord bound =
        RefRecords.add(
            transition, namespace, key, recordOf(transition, envelope, command.ref(), reserved));
    return new IdempotentOutcome.RefBound(reserved.namespaceNumber(), bound, false);
  }

  static Outcome bindId(
      Transition transition, Envelope envelope, IdempotentCommand.BindId command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    if (namespace == null) {
      return NamespaceRules.notFound(command.namespace());
    }
    if (namespace.rule().sequence() != null) {
      return Rejected.of(
          RejectionReason.STALE_GENERATION,
          "namespace %s is a sequence".formatted(namespace.name()));
    }
    RefKey key = RefKey.of(namespace, command.ref());
    RefRecord known =
        RefRecords.live(transition.view(), namespace, key, transition.replicatedTimeMillis());
    if (known != null) {
      return replay(namespace, known, command.corrects());
    }
    Rejected refusal = refusal(transition, namespace, command.ref(), true);
    if (refusal == null) {
      refusal = Corrections.refusalOfNew(transition.view(), key.tenant(), command.corrects(), 1);
    }
    if (refusal == null) {
      refusal =
          DocumentIndex.addIds(
              transition,
              namespace,
              List.of(command.id()),
              DocumentLink.toRef(namespace.name(), key.ref()));
    }
    if (refusal != null) {
      return refusal;
    }
    RefRecord record =
        new RefRecord(
            command.ref(),
            PeriodLabel.NONE,
            TimeWindow.EMPTY,
            0,
            transition.replicatedTimeMillis(),
            transition.cluster().epoch(),
            DocumentDetails.NONE.withCorrects(command.corrects()),
            RegisterEntry.of(1, command.id(), "", envelope.principal()));
    return new IdempotentOutcome.RefBound(
        namespace.number(), RefRecords.add(transition, namespace, key, record), false);
  }

  /**
   * Reserves for a request with an idempotency key. On a gapless sequence, that creates a document.
   */
  static Outcome reserveByKey(
      Transition transition, Envelope envelope, LineCommand.ReserveRange command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    Rejected held = namespace == null ? null : RefHold.of(transition.view()).refusal(namespace);
    Outcome outcome = held != null ? held : LineRules.reserveForOne(transition, envelope, command);
    if (!(outcome instanceof LineOutcome.RangeReserved reserved)
        || namespace == null
        || !namespace.isGapless()
        || transition.featureLevel() < FeatureLevel.REGISTER) {
      return outcome;
    }
    Rejected refusal = RefRecords.noRoom(transition);
    if (refusal == null) {
      refusal =
          Corrections.refusalOfNew(
              transition.view(),
              namespace.tenant(),
              command.details().corrects(),
              reserved.range().count());
    }
    if (refusal != null) {
      return refusal;
    }
    LineKey line = new LineKey(namespace.tenant(), reserved.namespaceNumber(), reserved.label());
    RefKey key = RefRecords.keyWithoutRef(namespace, line, reserved.range().first());
    RefRecords.add(transition, namespace, key, recordOf(transition, envelope, "", reserved));
    return outcome;
  }

  static Outcome cancel(
      Transition transition, Envelope envelope, IdempotentCommand.CancelRef command) {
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
    RefKey key = new RefKey(namespace.tenant(), namespace.number(), command.ref());
    RefRecord known =
        RefRecords.live(transition.view(), namespace, key, transition.replicatedTimeMillis());
    if (known == null) {
      return Rejected.of(
          RejectionReason.REF_NOT_FOUND,
          "no document of namespace %s has that ref".formatted(namespace.name()));
    }
    if (!known.isCancelled()
        && ClosedBooks.covers(
            namespace.rule(), known.label(), known.details(), known.boundMillis())) {
      return ClosedBooks.rejection(namespace);
    }
    RefRecord cancelled =
        RefRecords.cancel(transition, namespace, key, command.reason(), envelope.principal());
    return new IdempotentOutcome.RefBound(namespace.number(), cancelled, known.isCancelled());
  }

  /** Erases a ref. This also works in a deleted namespace, whose documents keep their numbers. */
  static Outcome erase(
      Transition transition, Envelope envelope, IdempotentCommand.EraseRef command) {
    NamespaceRecord namespace =
        transition
            .view()
            .table(NamespaceRecord.TABLE)
            .get(new NamespaceKey(envelope.tenant(), command.namespace()));
    if (namespace == null) {
      return NamespaceRules.notFound(command.namespace());
    }
    RefKey key = new RefKey(namespace.tenant(), namespace.number(), command.ref());
    RefRecord known = transition.view().table(RefRecord.TABLE).get(key);
    if (known == null) {
      return Rejected.of(RejectionReason.BAD_COMMAND, "no document of that name has a number");
    }
    boolean erased = known.ref().isEmpty();
    RefRecord nameless = known.withoutName();
    if (!erased) {
      transition.put(RefRecord.TABLE, key, nameless);
    }
    return new IdempotentOutcome.RefBound(namespace.number(), nameless, erased);
  }

  /** A retry may leave out what the document corrects, but may not name another document. */
  private static Outcome replay(
      NamespaceRecord namespace, RefRecord known, @Nullable DocumentId corrects) {
    return corrects == null || corrects.equals(known.details().corrects())
        ? new IdempotentOutcome.RefBound(namespace.number(), known, true)
        : Rejected.of(
            RejectionReason.REF_CONFLICT,
            "this ref has a document in namespace %s that does not correct %s; give each correction its own ref"
                .formatted(namespace.name(), corrects.id()));
  }

  private static @Nullable Rejected refusal(
      Transition transition, NamespaceRecord namespace, String ref, boolean hasOneId) {
    if (ref.isEmpty() || ref.length() > IdempotentCommand.BindRef.REF_LENGTH_MAX || !hasOneId) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "a document has one number, and a name of 1..255 characters");
    }
    Rejected held = RefHold.of(transition.view()).refusal(namespace);
    return held != null ? held : RefRecords.noRoom(transition);
  }

  private static RefRecord recordOf(
      Transition transition, Envelope envelope, String ref, LineOutcome.RangeReserved reserved) {
    RegisterEntry entry =
        transition.featureLevel() < FeatureLevel.REGISTER
            ? RegisterEntry.NONE
            : RegisterEntry.of((int) reserved.range().count(), "", "", envelope.principal());
    return new RefRecord(
        ref,
        reserved.label(),
        reserved.period(),
        reserved.range().first(),
        transition.replicatedTimeMillis(),
        transition.cluster().epoch(),
        reserved.details(),
        entry);
  }
}
