package io.tidemark.tools.namespace;

import java.util.StringJoiner;
import picocli.CommandLine.Option;

/** The options of the commands that change a rule. */
final class RuleOptions {

  @Option(
      names = "--dry-run",
      description = "Show the result and its warnings, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--immediate-retention",
      description =
          "Apply a shorter retention at once, not after seven days. This can't be undone.")
  private boolean immediateRetention;

  /** Returns the namespace's path, with these options in its query. */
  String pathOf(String name) {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    if (dryRun) {
      query.add("dry_run=true");
    }
    if (immediateRetention) {
      query.add("immediate_retention=true");
    }
    return NamespacePath.of(name) + query;
  }
}
