package io.tidemark.core.register;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.ImportedTransactions;
import io.tidemark.core.transaction.TransactionAmendments;
import io.tidemark.core.value.DocumentDetails;

/**
 * What an imported row replaces in a recorded document. It never touches what identifies the
 * document: its number, the date that its ID prints, its ref or its transaction.
 *
 * @param date empty to keep it
 * @param reason empty to keep it
 * @param reinstates whether to reverse its cancellation
 */
record Overwrite(String date, String reason, boolean reinstates) {

  static final Overwrite NONE = new Overwrite("", "", false);

  /** Returns the differences. Only a stated date counts, since any other may come from the ID. */
  static Overwrite of(ImportRow row, Document known) {
    DocumentDetails details = row.number().details();
    String recordedDay = known.details().documentDay();
    boolean otherDate =
        statesDate(row) && !recordedDay.isEmpty() && !recordedDay.equals(details.documentDay());
    boolean reinstates = known.cancelled() && row.state() == ImportRow.State.ISSUED;
    boolean otherReason =
        known.cancelled()
            && !reinstates
            && !known.reason().isEmpty()
            && !known.reason().equals(row.reason());
    return new Overwrite(
        otherDate ? details.statedDate() : "", otherReason ? row.reason() : "", reinstates);
  }

  static boolean statesDate(ImportRow row) {
    DocumentDetails details = row.number().details();
    return !details.statedDate().isEmpty() && !details.isDateUnknown();
  }

  /** Applies it to one value of a document, and records the former values in an event. */
  void apply(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      RangeKey number,
      Document known) {
    RefKey key = known.key();
    if (key != null) {
      RefKey own = RefRecords.isolate(transition, namespace, key, number.first());
      RefRecords.amend(
          transition,
          namespace,
          own,
          "",
          date.isEmpty() ? known.details() : known.details().withStatedDate(date),
          reason.isEmpty() ? known.reason() : reason);
      if (reinstates) {
        RefRecords.reinstate(transition, namespace, own);
        ImportedTransactions.reinstate(transition, envelope, number);
      }
    } else if (!reason.isEmpty()) {
      TransactionAmendments.giveReason(
          transition,
          namespace.tenant(),
          Register.transaction(transition.view(), namespace.tenant(), known.transaction()),
          reason);
    }
    if (!date.isEmpty()) {
      TransactionAmendments.stateDate(transition, number, date);
      DateOrder.updateLastDay(transition, namespace, number, known.details().withStatedDate(date));
    }
    EventChain.add(
        transition,
        EventRules.actor(transition, envelope),
        "document.overwritten",
        namespace.name().value(),
        facts(number, known));
  }

  private EventText facts(RangeKey number, Document known) {
    return new EventText()
        .putIfAny("series", known.details().series())
        .putIfAny("period", known.label().value())
        .put("number", number.first())
        .putIfAny("date", date)
        .putIfAny("previous_date", date.isEmpty() ? "" : known.details().documentDate())
        .putIfAny("previous_state", reinstates ? "cancelled" : "")
        .putIfAny("previous_reason", reinstates || !reason.isEmpty() ? known.reason() : "");
  }
}
