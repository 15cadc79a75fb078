package io.tidemark.node.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The values that a node was given, and the errors and warnings found in them so far. */
final class GivenSettings {
  final List<String> errors = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();

  /** The paths that were reported as misspelt, and so are not also reported as missing. */
  final Set<String> misspelt = new HashSet<>();

  private final Map<Setting<?>, GivenValue> values = new LinkedHashMap<>();

  void put(Setting<?> setting, GivenValue value) {
    values.put(setting, value);
  }

  boolean isSet(Setting<?> setting) {
    return values.containsKey(setting);
  }

  /** Returns the value as it was written, or the default; empty if there is neither. */
  String text(Setting<?> setting) {
    GivenValue given = values.get(setting);
    return given == null ? setting.defaultText() : given.value();
  }

  /** Returns where a setting was set. */
  String origin(Setting<?> setting) {
    GivenValue given = values.get(setting);
    return given == null ? "the default" : given.origin();
  }

  /** Returns the parsed value or default; null if there is none, or after recording an error. */
  <T> @Nullable T parse(Setting<T> setting) {
    if (isSet(setting) || !setting.defaultText().isEmpty()) {
      return parse(setting, setting::parse, setting.exampleText());
    }
    if (setting.isRequired() && !misspelt.contains(setting.path())) {
      errors.add(
          "%s is not set; give %s, %s or '%s:' in the file, for example %s"
              .formatted(
                  setting, setting.flag(), setting.variable(), setting, setting.exampleText()));
    }
    return null;
  }

  <T> @Nullable T parse(Setting<T> setting, Function<String, T> parser, String example) {
    try {
      // A shell runs the command, and expands its variables.
      if (!setting.equals(Settings.ENCRYPTION_KEY_COMMAND)) {
        PathText.requireExpanded(text(setting));
      }
      return parser.apply(text(setting));
    } catch (IllegalArgumentException e) {
      String suggestion = ValueSuggestions.of(setting, text(setting), example);
      error(setting, e.getMessage() + (suggestion.isEmpty() ? "" : "; for example " + suggestion));
      return null;
    }
  }

  /** Reads the file that a setting names. Returns null after recording an error. */
  <T> @Nullable T read(Setting<?> setting, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      error(setting, String.valueOf(e.getMessage()));
      return null;
    }
  }

  /** Returns the file that a setting names; null if there is none, or the reader rejects it. */
  @Nullable Path usableFile(Setting<Path> setting, Function<Path, Object> reader) {
    Path file = parse(setting);
    return file != null && read(setting, () -> reader.apply(file)) != null ? file : null;
  }

  void error(Setting<?> setting, String what) {
    errors.add("%s (from %s): %s".formatted(setting, origin(setting), what));
  }

  void warn(Setting<?> setting, String what) {
    warnings.add("%s (from %s): %s".formatted(setting, origin(setting), what));
  }
}
