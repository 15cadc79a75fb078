package io.tidemark.tools.demo;

import io.tidemark.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts the demo's nodes with the same launcher and JVM as this process. */
final class DemoLauncher {
  private static final String PREFIX = "TIDEMARK_";

  /** The only TIDEMARK_ variables that demo nodes inherit. The rest may be meant for real nodes. */
  private static final Set<String> PASSED_ON =
      Set.of("TIDEMARK_LOG", "TIDEMARK_LOG_REQUESTS", "TIDEMARK_JAVA_OPTS");

  private final Path executable;
  private final List<DemoNode> nodes;
  private final Map<String, String> environment;

  /**
   * @param executable the launcher of the distribution
   */
  DemoLauncher(Path executable, List<DemoNode> nodes, Map<String, String> environment) {
    this.executable = executable;
    this.nodes = List.copyOf(nodes);
    this.environment = environment;
  }

  /**
   * Starts a node. It exits when its standard input, a pipe from this process, closes, so it never
   * outlives the demo.
   */
  Process start(DemoNode node) throws IOException {
    List<String> command = command(node);
    command.add("--exit-on-stdin-close");
    PrivateFiles.open(node.log(), StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
    PrivateFiles.tighten(node.log());
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(node.log().toFile()));
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder
        .environment()
        .keySet()
        .removeIf(variable -> variable.startsWith(PREFIX) && !PASSED_ON.contains(variable));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return builder.start();
  }

  /** Returns the command line that starts a node manually. */
  List<String> command(DemoNode node) {
    List<String> command = new ArrayList<>(List.of(executable.toString(), "server"));
    node.settings(nodes)
        .forEach((name, value) -> command.addAll(List.of("--" + name.replace('_', '-'), value)));
    return command;
  }
}
