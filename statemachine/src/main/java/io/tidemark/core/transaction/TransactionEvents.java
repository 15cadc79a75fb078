package io.tidemark.core.transaction;

import io.tidemark.core.document.EventFacts;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventText;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.IdRange;
import java.util.List;
import java.util.Locale;

/** Derives the audit event of a transaction from the state that it has entered. */
public final class TransactionEvents {

  private TransactionEvents() {}

  public static void record(
      Transition transition, EventChain.Actor actor, TransactionRecord transaction) {
    List<EventText> numbers =
        transaction.items().stream()
            .filter(TransactionItem::isAssigned)
            .map(item ->
                new EventText().put("namespace", item.namespace().value()).putAll(ids(item)))
            .toList();
    String action =
        transaction.state() == TransactionState.OPEN
            ? "opened"
            : transaction.state().name().toLowerCase(Locale.ROOT);
    EventChain.add(
        transition,
        actor,
        "transaction." + action,
        transaction.id(),
        numbers.isEmpty() ? new EventText() : new EventText().put("numbers", numbers));
  }

  private static EventText ids(TransactionItem item) {
    IdRange range = item.numbers().range();
    return item.isNumbered()
        ? EventFacts.values(
            item.numbers().details().series(),
            item.numbers().label(),
            range.first(),
            range.end() - range.step(),
            range.count())
        : new EventText()
            .put("first_id", item.ids().getFirst())
            .put("last_id", item.ids().getLast())
            .put("count", item.count());
  }
}
