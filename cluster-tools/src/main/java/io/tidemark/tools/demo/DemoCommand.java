package io.tidemark.tools.demo;

import io.tidemark.server.Member;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions.Output;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.definitions.DefinitionsException;
import io.tidemark.tools.definitions.DefinitionsFile;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a local cluster for trying out Tidemark, or one node for tests. */
@Command(
    name = "demo",
    description = {
      "Run a local cluster until Ctrl-C, or one node for tests.",
      "With --nodes 1, the node runs in this process, ends with the process that started it, and"
          + " takes a free port for each 0."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark demo",
      "  tidemark demo --sample-data --access",
      "  tidemark demo --nodes 5 --data-dir ./demo --http-port 9080",
      "  tidemark demo --nodes 1 --http-port 0 --redis-port 0 --apply ids.yaml -o json"
    })
public final class DemoCommand implements Callable<Integer> {
  private static final int RAFT_PORT_DEFAULT = 7400;

  /** Set by the launcher. */
  private static final String HOME_PROPERTY = "tidemark.home";

  private final Member.Start start;
  private final Map<String, String> environment;

  @Spec private CommandSpec spec;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "How many nodes: 1, 3 (the default) or 5.")
  private int nodes = 3;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description =
          "Keep the nodes' data here for later runs (default: a temporary directory,"
              + " deleted on exit).")
  private @Nullable Path demoDirectory;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      description = "The first of the nodes' consecutive HTTP ports (default: ${DEFAULT-VALUE}).")
  private int httpPort = 8080;

  @Option(
      names = "--raft-port",
      paramLabel = "PORT",
      description =
          "The first of the nodes' consecutive Raft ports (default: 7400, or a free one for one"
              + " node).")
  private @Nullable Integer raftPort;

  @Option(
      names = "--redis-port",
      paramLabel = "PORT",
      description = "The first of the nodes' consecutive Redis ports (default: none).")
  private @Nullable Integer redisPort;

  @Option(
      names = "--sample-data",
      description = "Fill the cluster with a made-up shop, and keep a light load running.")
  private boolean sampleData;

  @Option(names = "--access", description = "Enforce access control, and print the root key.")
  private boolean access;

  @Option(
      names = "--apply",
      paramLabel = "FILE",
      description = "First apply this file of definitions, without a confirmation.")
  private @Nullable Path definitionsFile;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description =
          "With json, one node prints only a line with its addresses, once it serves (default:"
              + " table).")
  private Output output = Output.TABLE;

  public DemoCommand(Member.Start start, Map<String, String> environment) {
    this.start = start;
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    int raft = Objects.requireNonNullElse(raftPort, nodes == 1 ? 0 : RAFT_PORT_DEFAULT);
    DemoPorts ports = new DemoPorts(nodes, httpPort, raft, redisPort);
    checkOptions(ports);
    List<String> taken = ports.taken(sampleData);
    if (!taken.isEmpty()) {
      return CommandOutput.fail(spec, new Failure(ExitCode.FAILED, taken));
    }
    DefinitionsFile definitions;
    try {
      definitions = definitionsFile == null ? null : DefinitionsFile.read(definitionsFile);
    } catch (DefinitionsException e) {
      return CommandOutput.fail(spec, e.failure());
    }
    DemoScreen screen =
        new DemoScreen(
            spec.commandLine().getOut(), spec.commandLine().getErr(), output == Output.JSON);
    return nodes == 1
        ? new SingleNodeRun(
                start,
                screen,
                node -> new DemoSetup(List.of(node), access, definitions, null),
                System::nanoTime)
            .run(ports, demoDirectory, environment)
        : runCluster(ports, screen, definitions);
  }

  private int runCluster(DemoPorts ports, DemoScreen screen, @Nullable DefinitionsFile definitions)
      throws IOException, InterruptedException {
    String home = System.getProperty(HOME_PROPERTY);
    if (home == null) {
      return CommandOutput.fail(
          spec,
          Failure.of(
              ExitCode.FAILED,
              "no distribution to start nodes from; use the launcher: ./tidemark demo"));
    }
    DemoDirectory directory = DemoDirectory.open(demoDirectory);
    List<DemoNode> cluster = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      Integer redis = redisPort == null ? null : redisPort + i;
      cluster.add(DemoNode.of(i + 1, ports.http() + i, ports.raft() + i, redis, directory.path()));
    }
    DemoLauncher launcher = new DemoLauncher(Path.of(home, "tidemark"), cluster, environment);
    DemoSetup setup =
        new DemoSetup(
            cluster, access, definitions, sampleData ? new ShopWebhooks(ports.webhooks()) : null);
    return new DemoRun(cluster, launcher, screen, setup, System::nanoTime).run(directory).code();
  }

  private void checkOptions(DemoPorts ports) {
    if (nodes != 1 && nodes != 3 && nodes != 5) {
      throw usage("--nodes %d: 1, 3 or 5".formatted(nodes));
    }
    if (nodes == 1 && sampleData) {
      throw usage("--sample-data needs 3 or 5 nodes");
    }
    if (nodes > 1 && output == Output.JSON) {
      throw usage("-o json needs --nodes 1");
    }
    ports
        .mistake(sampleData)
        .ifPresent(mistake -> {
          throw usage(mistake);
        });
    if (demoDirectory == null) {
      return;
    }
    if (nodes == 1 && Files.exists(demoDirectory.resolve("n2"))) {
      throw usage(
          "%s has the data of several nodes; leave out --nodes 1, or choose another --data-dir"
              .formatted(demoDirectory));
    }
    if (nodes > 1 && Files.exists(demoDirectory.resolve(SingleNodeRun.RAFT_PORT_FILE))) {
      throw usage(
          "%s has the data of one node; add --nodes 1, or choose another --data-dir"
              .formatted(demoDirectory));
    }
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
