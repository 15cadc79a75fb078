package io.tidemark.node.log;

import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.EventText;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.View;
import java.util.Objects;

/**
 * Reads stored events without parsing them. {@link EventText} escapes every quote in a value, so a
 * quoted name and a colon can only be the start of a field.
 */
public final class EventLines {

  private EventLines() {}

  /** Returns a field as it appears in a line. */
  public static String field(String name, String value) {
    String object = new EventText().put(name, value).toString();
    return object.substring(1, object.length() - 1);
  }

  /** Returns the first value of a field that needs no escaping, or the empty string. */
  public static String value(EventRecord event, String name) {
    return value(event.line(), name);
  }

  /** Like {@link #value(EventRecord, String)}, for a part of a line. */
  public static String value(String text, String name) {
    String start = '"' + name + "\":\"";
    int found = text.indexOf(start);
    int begin = found + start.length();
    return found < 0 ? "" : text.substring(begin, text.indexOf('"', begin));
  }

  /** Returns the number of the first event at or after a time, or else that of the next event. */
  public static long firstFrom(View view, long millis) {
    EventHead head = EventHead.of(view);
    long high = head.next();
    long low = millis > head.timeMillis() ? high : head.first();
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (Objects.requireNonNull(view.table(EventRecord.TABLE).get(middle)).timeMillis() < millis) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
