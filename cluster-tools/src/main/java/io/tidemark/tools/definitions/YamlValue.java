package io.tidemark.tools.definitions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A value in a file, with the line of its name. */
sealed interface YamlValue {

  int line();

  /** Returns it as Jackson would bind the same JSON. */
  @Nullable Object plain();

  /**
   * Returns the line of a field below this value, or else of the nearest one above that field.
   *
   * @param path as in the server's errors, such as {@code grants[0].role}
   */
  default int lineOf(String path) {
    return line();
  }

  /** A string, a number, a boolean or null. */
  record Scalar(int line, @Nullable Object plain) implements YamlValue {}

  /** A list. */
  record Items(int line, List<YamlValue> items) implements YamlValue {
    @Override
    public Object plain() {
      List<@Nullable Object> plain = new ArrayList<>();
      items.forEach(item -> plain.add(item.plain()));
      return plain;
    }

    @Override
    public int lineOf(String path) {
      for (int i = 0; i < items.size(); i++) {
        String index = "[" + i + "].";
        if (path.startsWith(index)) {
          return items.get(i).lineOf(path.substring(index.length()));
        }
      }
      return line;
    }
  }

  /** Named values, in the order of the file. */
  record Members(int line, Map<String, YamlValue> members) implements YamlValue {
    @Override
    public Map<String, @Nullable Object> plain() {
      Map<String, @Nullable Object> plain = new LinkedHashMap<>();
      members.forEach((name, value) -> plain.put(name, value.plain()));
      return plain;
    }

    @Override
    public int lineOf(String path) {
      YamlValue whole = members.get(path);
      if (whole != null) {
        return whole.line();
      }
      String name = path.split("[.\\[]", -1)[0];
      YamlValue first = members.get(name);
      return first == null
          ? line
          : first.lineOf(path.substring(name.length()).replaceFirst("^\\.", ""));
    }
  }
}
