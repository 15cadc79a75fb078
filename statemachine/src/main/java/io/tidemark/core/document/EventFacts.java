package io.tidemark.core.document;

import io.tidemark.core.event.EventText;
import io.tidemark.core.value.PeriodLabel;

/** The fields by which audit events name numbers and documents. */
public final class EventFacts {

  private EventFacts() {}

  public static EventText document(RefRecord ref) {
    return ref.entry().id().isEmpty()
        ? new EventText()
            .putIfAny("series", ref.details().series())
            .putIfAny("period", ref.label().value())
            .put("number", ref.value())
        : new EventText().put("id", ref.entry().id());
  }

  public static EventText values(
      String series, PeriodLabel label, long first, long last, long count) {
    return new EventText()
        .putIfAny("series", series)
        .putIfAny("period", label.value())
        .put("first", first)
        .put("last", last)
        .put("count", count);
  }
}
