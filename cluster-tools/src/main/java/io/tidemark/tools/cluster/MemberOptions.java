package io.tidemark.tools.cluster;

import io.tidemark.tools.client.ClientOptions;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The options of commands that may have to wait for a node. */
final class MemberOptions {

  @Spec(Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      defaultValue = "10m",
      description = "How long to wait for a node, such as 30s or 10m (default: ${DEFAULT-VALUE}).")
  private String wait = "10m";

  /**
   * Returns the value of {@code --wait}.
   *
   * @throws ParameterException if it is invalid
   */
  Duration duration() {
    return ClientOptions.parseWait(spec, "--wait", wait);
  }
}
