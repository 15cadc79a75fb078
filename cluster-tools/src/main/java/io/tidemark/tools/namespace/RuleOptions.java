package io.tidemark.tools.namespace;

import io.tidemark.tools.client.DryRunOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of the commands that change a rule. */
final class RuleOptions {

  @Mixin private DryRunOption dryRun;

  @Option(
      names = "--immediate-retention",
      description =
          "Apply a shorter retention at once, not after seven days. This can't be undone.")
  private boolean immediateRetention;

  /** Returns the namespace's path, with these options in its query. */
  String pathOf(String name) {
    return dryRun.addTo(
        NamespacePath.of(name) + (immediateRetention ? "?immediate_retention=true" : ""));
  }
}
