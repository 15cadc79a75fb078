package io.tidemark.node.config;

import java.util.List;
import java.util.Map;

/**
 * Collects the errors in a configuration.
 *
 * @param texts the error messages; mutable
 */
record ConfigErrors(Map<String, Setting> settings, List<String> texts) {

  boolean isEmpty() {
    return texts.isEmpty();
  }

  /** Adds an error for a missing setting. */
  void add(String text) {
    texts.add(text);
  }

  /** Adds an error for an invalid setting, naming where it was set. */
  void add(ConfigKey key, String what) {
    texts.add("%s (from %s): %s".formatted(key, origin(key), what));
  }

  /** Returns where a setting was set. */
  String origin(ConfigKey key) {
    Setting setting = settings.get(key.path());
    return setting == null ? "the default" : setting.origin();
  }
}
