package io.tidemark.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes JSON (RFC 8259), so that the client needs no library for it.
 *
 * <p>A value is a {@link String}, {@link Boolean}, {@link List}, {@link Map}, {@link Long} or
 * {@link #NULL}. A number with a fraction, an exponent or too many digits is a {@link Double}. Null
 * members of an object are omitted.
 */
final class Json {
  static final Null NULL = Null.NULL;

  /** JSON's null. */
  enum Null {
    NULL
  }

  private static final int DEPTH_MAX = 64;

  /** This many digits always fit in a {@code long}. */
  private static final int DIGITS_MAX = 18;

  private final String text;
  private int at;

  private Json(String text) {
    this.text = text;
  }

  static Object read(String text) throws MalformedResponseException {
    Json json = new Json(text);
    Object value = json.value(0);
    json.skipSpace();
    if (json.at < text.length()) {
      throw json.fault();
    }
    return value;
  }

  private MalformedResponseException fault() {
    return new MalformedResponseException("invalid JSON at character " + at);
  }

  private Object value(int depth) throws MalformedResponseException {
    if (depth > DEPTH_MAX) {
      throw fault();
    }
    skipSpace();
    return switch (peek()) {
      case '{' -> object(depth);
      case '[' -> array(depth);
      case '"' -> string();
      case 't' -> word("true", true);
      case 'f' -> word("false", false);
      case 'n' -> word("null", NULL);
      default -> number();
    };
  }

  private Map<String, Object> object(int depth) throws MalformedResponseException {
    Map<String, Object> members = new LinkedHashMap<>();
    at++;
    skipSpace();
    if (skip('}')) {
      return members;
    }
    do {
      skipSpace();
      if (peek() != '"') {
        throw fault();
      }
      String name = string();
      skipSpace();
      require(':');
      Object value = value(depth + 1);
      if (value == NULL) {
        members.remove(name); // Treat null as absent.
      } else {
        members.put(name, value);
      }
      skipSpace();
    } while (skip(','));
    require('}');
    return members;
  }

  private List<Object> array(int depth) throws MalformedResponseException {
    List<Object> items = new ArrayList<>();
    at++;
    skipSpace();
    if (skip(']')) {
      return items;
    }
    do {
      items.add(value(depth + 1));
      skipSpace();
    } while (skip(','));
    require(']');
    return items;
  }

  private String string() throws MalformedResponseException {
    int start = ++at;
    StringBuilder unescaped = null;
    while (true) {
      char next = peek();
      if (next < ' ') {
        throw fault();
      }
      at++;
      if (next == '"') {
        String rest = text.substring(start, at - 1);
        return unescaped == null ? rest : unescaped.append(rest).toString();
      }
      if (next == '\\') {
        unescaped = unescaped == null ? new StringBuilder() : unescaped;
        unescaped.append(text, start, at - 1).append(escaped());
        start = at;
      }
    }
  }

  private char escaped() throws MalformedResponseException {
    char letter = peek();
    at++;
    return switch (letter) {
      case '"', '\\', '/' -> letter;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> {
        int code = 0;
        for (int digits = 0; digits < 4; digits++) {
          char digit = peek();
          if (digit > 'f' || Character.digit(digit, 16) < 0) {
            throw fault();
          }
          code = code * 16 + Character.digit(digit, 16);
          at++;
        }
        yield (char) code;
      }
      default -> throw fault();
    };
  }

  private Object number() throws MalformedResponseException {
    int start = at;
    skip('-');
    int firstDigit = at;
    if (!skip('0')) {
      digits();
    }
    boolean whole = at - firstDigit <= DIGITS_MAX;
    if (skip('.')) {
      whole = false;
      digits();
    }
    if (skip('e') || skip('E')) {
      whole = false;
      if (!skip('-')) {
        skip('+');
      }
      digits();
    }
    String number = text.substring(start, at);
    return whole ? (Object) Long.valueOf(number) : (Object) Double.valueOf(number);
  }

  private void digits() throws MalformedResponseException {
    int start = at;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      at++;
    }
    if (at == start) {
      throw fault();
    }
  }

  private Object word(String word, Object value) throws MalformedResponseException {
    if (!text.startsWith(word, at)) {
      throw fault();
    }
    at += word.length();
    return value;
  }

  private void skipSpace() {
    while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
  }

  private char peek() throws MalformedResponseException {
    if (at >= text.length()) {
      throw fault();
    }
    return text.charAt(at);
  }

  private boolean skip(char expected) {
    boolean there = at < text.length() && text.charAt(at) == expected;
    at += there ? 1 : 0;
    return there;
  }

  private void require(char expected) throws MalformedResponseException {
    if (!skip(expected)) {
      throw fault();
    }
  }

  /** Writes a value in ASCII. */
  static String write(Object value) {
    StringBuilder json = new StringBuilder();
    write(value, json);
    return json.toString();
  }

  private static void write(Object value, StringBuilder json) {
    switch (value) {
      case String string -> quote(string, json);
      case Map<?, ?> members -> {
        String before = "{";
        for (Map.Entry<?, ?> member : members.entrySet()) {
          json.append(before);
          quote((String) member.getKey(), json);
          json.append(':');
          write(member.getValue(), json);
          before = ",";
        }
        json.append(members.isEmpty() ? "{}" : "}");
      }
      case List<?> items -> {
        String before = "[";
        for (Object item : items) {
          json.append(before);
          write(item, json);
          before = ",";
        }
        json.append(items.isEmpty() ? "[]" : "]");
      }
      case null, default -> json.append(value == NULL ? "null" : value);
    }
  }

  private static void quote(String string, StringBuilder json) {
    json.append('"');
    for (int i = 0; i < string.length(); i++) {
      char next = string.charAt(i);
      if (next == '"' || next == '\\') {
        json.append('\\').append(next);
      } else if (next < ' ' || next > '~') {
        json.append("\\u%04x".formatted((int) next));
      } else {
        json.append(next);
      }
    }
    json.append('"');
  }
}
