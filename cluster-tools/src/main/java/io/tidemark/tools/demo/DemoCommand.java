package io.tidemark.tools.demo;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a local cluster for trying out Tidemark. */
@Command(
    name = "demo",
    description = "Run a local cluster of separate processes until Ctrl-C.",
    footer = {
      "",
      "Examples:",
      "  tidemark demo",
      "  tidemark demo --sample-data --access",
      "  tidemark demo --nodes 5 --data-dir ./demo --http-port 9080"
    })
public final class DemoCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;

  /** Set by the launcher. */
  private static final String HOME_PROPERTY = "tidemark.home";

  private final Map<String, String> environment;

  @Spec private CommandSpec spec;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "How many nodes: 3 (the default) or 5.")
  private int nodes = 3;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description =
          "Keep the nodes' data here for later runs (default: a temporary directory,"
              + " deleted on exit).")
  private @Nullable Path dataDir;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      description = "The first of the nodes' consecutive HTTP ports (default: ${DEFAULT-VALUE}).")
  private int httpPort = 8080;

  @Option(
      names = "--raft-port",
      paramLabel = "PORT",
      description = "The first of the nodes' consecutive Raft ports (default: ${DEFAULT-VALUE}).")
  private int raftPort = 7400;

  @Option(
      names = "--sample-data",
      description = "Fill the cluster with a made-up shop, and keep a light load running.")
  private boolean sampleData;

  @Option(names = "--access", description = "Enforce access control, and print the root key.")
  private boolean access;

  public DemoCommand(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkOptions();
    String home = System.getProperty(HOME_PROPERTY);
    if (home == null) {
      return CommandOutput.fail(
          spec,
          new Failure(
              ExitCode.FAILED,
              List.of("no distribution to start nodes from; use the launcher: ./tidemark demo")));
    }
    List<String> taken = DemoPorts.taken(nodes, httpPort, raftPort);
    if (sampleData) {
      DemoPorts.addIfTaken(
          webhookPort(),
          "webhooks of the sample shop",
          httpPort > raftPort ? "--http-port" : "--raft-port",
          taken);
    }
    if (!taken.isEmpty()) {
      return CommandOutput.fail(spec, new Failure(ExitCode.FAILED, taken));
    }
    DemoDirectory directory = DemoDirectory.open(dataDir);
    List<DemoNode> demoNodes = demoNodes(directory.path());
    DemoLauncher launcher = new DemoLauncher(Path.of(home, "tidemark"), demoNodes, environment);
    DemoScreen screen =
        new DemoScreen(
            spec.commandLine().getOut(), spec.commandLine().getErr(), demoNodes, launcher);
    DemoSetup setup =
        new DemoSetup(demoNodes, access, sampleData ? new ShopWebhooks(webhookPort()) : null);
    return new DemoRun(demoNodes, launcher, screen, setup, System::nanoTime).run(directory).code();
  }

  /**
   * Follows the nodes' ports. It is the same in every run, because compensations keep their URL.
   */
  private int webhookPort() {
    return Math.max(httpPort, raftPort) + nodes;
  }

  private void checkOptions() {
    if (nodes != 3 && nodes != 5) {
      throw new ParameterException(spec.commandLine(), "--nodes %d: 3 or 5".formatted(nodes));
    }
    checkPort("--http-port", httpPort);
    checkPort("--raft-port", raftPort);
    if (Math.abs(httpPort - raftPort) < nodes) {
      throw new ParameterException(
          spec.commandLine(),
          "--http-port %d and --raft-port %d: the ranges of %d ports overlap"
              .formatted(httpPort, raftPort, nodes));
    }
  }

  private void checkPort(String option, int port) {
    int ports = sampleData ? nodes + 1 : nodes;
    if (port < 1 || port + ports - 1 > PORT_MAX) {
      throw new ParameterException(
          spec.commandLine(),
          "%s %d: the range of %d ports must lie within 1 to %d"
              .formatted(option, port, ports, PORT_MAX));
    }
  }

  private List<DemoNode> demoNodes(Path directory) {
    List<DemoNode> demoNodes = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      demoNodes.add(DemoNode.of(i + 1, httpPort + i, raftPort + i, directory));
    }
    return List.copyOf(demoNodes);
  }
}
