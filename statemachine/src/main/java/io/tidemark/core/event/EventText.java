package io.tidemark.core.event;

import java.util.List;

/**
 * Writes a JSON object in ASCII, deterministically. The bytes of an event must never change,
 * because the next event contains their hash. Used by one thread, for one object.
 */
public final class EventText {

  private static final int LAST_ASCII = 0x7e;

  private final StringBuilder text = new StringBuilder(512).append('{');

  public EventText put(String name, String value) {
    name(name);
    quote(value);
    return this;
  }

  /** Writes a number as a string, so that no JSON parser rounds it. */
  public EventText put(String name, long number) {
    return put(name, Long.toString(number));
  }

  public EventText put(String name, List<EventText> items) {
    name(name);
    text.append('[');
    for (int i = 0; i < items.size(); i++) {
      text.append(i == 0 ? "" : ",").append(items.get(i));
    }
    text.append(']');
    return this;
  }

  /** Writes the field unless the value is empty. */
  public EventText putIfAny(String name, String value) {
    return value.isEmpty() ? this : put(name, value);
  }

  /** Appends the fields of another object. */
  public EventText putAll(EventText other) {
    if (other.text.length() > 1) {
      separate();
      text.append(other.text.substring(1));
    }
    return this;
  }

  private void name(String name) {
    separate();
    quote(name);
    text.append(':');
  }

  private void separate() {
    if (text.length() > 1) {
      text.append(',');
    }
  }

  private void quote(String value) {
    text.append('"');
    int plainFrom = 0;
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      boolean visible = c >= ' ' && c <= LAST_ASCII;
      if (!visible || c == '"' || c == '\\') {
        text.append(value, plainFrom, i).append(visible ? "\\" + c : "\\u%04x".formatted((int) c));
        plainFrom = i + 1;
      }
    }
    text.append(value.substring(plainFrom)).append('"');
  }

  @Override
  public String toString() {
    return text + "}";
  }
}
