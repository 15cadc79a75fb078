package io.tidemark.tools.check;

import io.tidemark.tools.check.Finding.Thresholds;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Code shared by the checks. */
final class Checks {

  private Checks() {}

  /** Returns the thresholds, or rejects the command line if they contradict each other. */
  static Thresholds thresholds(CommandSpec spec, double warning, double critical) {
    try {
      return new Thresholds(warning, critical);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }
}
