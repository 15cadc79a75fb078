package io.tidemark.core.namespace;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.period.Period;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a rule's {@link Closing} covers, and how it may change.
 *
 * <ol>
 *   <li>Only a day that has ended can be closed, so a request without a date is never affected.
 *   <li>A document is closed if its date is, or if its whole period is. A document that was given
 *       no date has its day of issue.
 *   <li>A document that was imported without a date is closed unless its ID shows that it is later.
 * </ol>
 */
public final class ClosedBooks {
  private ClosedBooks() {}

  /** Returns whether a document is closed under a rule. */
  public static boolean covers(
      NamespaceRule rule, PeriodLabel label, DocumentDetails details, long issuedMillis) {
    Closing closing = rule.closing();
    if (!closing.hasDate()) {
      return false;
    }
    if (coversPeriod(rule, label)) {
      return true;
    }
    if (!details.documentDay().isEmpty()) {
      return closing.covers(details.documentDay());
    }
    if (periodOf(rule, label).filter(period -> !closing.covers(period.firstDay())).isPresent()) {
      return false;
    }
    return details.isDateUnknown()
        ? details.day().isEmpty() || closing.covers(details.day())
        : issuedMillis < closing.endMillis();
  }

  /** Returns whether every day of a period is closed. */
  public static boolean coversPeriod(NamespaceRule rule, PeriodLabel label) {
    return rule.closing().hasDate()
        && periodOf(rule, label)
            .filter(period -> rule.closing().covers(period.end().minusHours(1).toLocalDate()))
            .isPresent();
  }

  private static Optional<Period> periodOf(NamespaceRule rule, PeriodLabel label) {
    SequenceRule sequence = rule.sequence();
    return sequence == null ? Optional.empty() : Period.parse(sequence.recurrence(), label.value());
  }

  /** Returns a rejection if a document is closed, or null. */
  public static @Nullable Rejected refusal(
      NamespaceRecord namespace, PeriodLabel label, DocumentDetails details, long issuedMillis) {
    return covers(namespace.rule(), label, details, issuedMillis) ? rejection(namespace) : null;
  }

  /** Returns the rejection of a change to closed books. */
  public static Rejected rejection(NamespaceRecord namespace) {
    return Rejected.of(
        RejectionReason.BOOKS_CLOSED,
        "the books of namespace %s are closed through %s; give a new document a later date, correct an old one with a credit note (\"corrects\"), or have an administrator move closed_through back"
            .formatted(namespace.name(), namespace.rule().closing().through()));
  }

  /** Returns the closing of a namespace that may not exist. A tombstone keeps it. */
  public static Closing closingOf(@Nullable NamespaceRecord stored) {
    return stored == null ? Closing.NONE : stored.rule().closing();
  }

  /** Returns the rule to store when one is put. */
  static NamespaceRule merged(@Nullable NamespaceRecord stored, NamespaceRule put) {
    return put.withClosing(put.closing().replacing(closingOf(stored)));
  }

  /** Returns a rejection if a rule closes a day too soon, or would move closed dates, or null. */
  public static @Nullable Rejected refusalOfRule(
      @Nullable NamespaceRecord stored, NamespaceRule put, long nowMillis) {
    Closing before = closingOf(stored);
    Closing next = put.closing().replacing(before);
    if (next.exceeds(before) && next.endMillis() > nowMillis) {
      String detail =
          "must be a past date, and %s has not ended in zone %s"
              .formatted(next.through(), put.zone());
      return new Rejected(
          RejectionReason.RULE_INVALID,
          "closed_through " + detail,
          List.of(new FieldFault("closed_through", detail)));
    }
    return stored != null
            && before.hasDate()
            && next.hasDate()
            && !stored.rule().zone().equals(put.zone())
        ? Rejected.of(
            RejectionReason.BOOKS_CLOSED,
            "the books of namespace %s are closed through %s, and another zone would change the dates of documents; set closed_through to null first"
                .formatted(stored.name(), before.through()))
        : null;
  }

  /** Records the event if the date has changed. */
  static void recordChange(
      Transition transition, Envelope envelope, Closing before, NamespaceRecord changed) {
    Closing after = changed.rule().closing();
    if (!after.equals(before)) {
      EventChain.add(
          transition,
          EventRules.actor(transition, envelope),
          after.exceeds(before) ? "namespace.closed" : "namespace.reopened",
          changed.name().value(),
          new EventText()
              .putIfAny("closed_through", after.through())
              .putIfAny("previous", before.through()));
    }
  }
}
