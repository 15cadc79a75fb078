package io.tidemark.core.restore;

import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.value.FeatureLevel;

/** An operator's commands after a restore, decided by {@link ResumeRules}. */
public sealed interface RestoreCommand extends Command {

  @Override
  default int featureLevel() {
    return FeatureLevel.DEFAULT_HOLDS;
  }

  /**
   * Ends the hold on refs in the matching namespaces, including future ones. It can be repeated.
   *
   * @param skipBound whether to end the holds of gapless sequences too, which then skip the bound
   */
  record ResumeMatching(NamespacePattern pattern, boolean skipBound) implements RestoreCommand {}
}
