package io.tidemark.findings;

import org.jspecify.annotations.Nullable;

/**
 * What to do about a finding.
 *
 * @param advice ends with the command, if there is one
 */
record Remedy(String advice, @Nullable String command) {

  static Remedy of(String advice) {
    return new Remedy(advice, null);
  }

  static Remedy run(String introduction, String command) {
    return new Remedy(introduction + ": " + command, command);
  }
}
