package io.tidemark.tools.kubernetes;

import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.cluster.reconcile.Reconciler;
import io.tidemark.tools.cluster.reconcile.StepResult;
import io.tidemark.tools.cluster.reconcile.WantedVoters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;

/** {@code tidemark kubernetes operate}. */
@Command(
    name = "operate",
    description =
        "Record the cluster id, supply the chart's API keys, and keep the voters as ordered. Runs"
            + " until it is stopped.",
    footer = {
      "",
      "Example:",
      "  tidemark kubernetes operate --name tidemark --api-key monitor \\",
      "      --domain tidemark-peers.ids.svc.cluster.local"
    })
final class OperateCommand extends PodCommand {
  private static final long PAUSE_SECONDS = 2;

  @Mixin private ReleaseOptions options;
  @Mixin private ClientOptions client;

  @Option(
      names = "--domain",
      required = true,
      paramLabel = "DOMAIN",
      description = "The full name of the voters' headless Service.")
  private String domain = "";

  @Option(
      names = "--api-key",
      paramLabel = "ROLE",
      description = "Keep a key with this role in the Secret NAME-ROLE-key. Repeatable.")
  private List<String> roles = new ArrayList<>();

  @Option(
      names = "--routing-delay",
      paramLabel = "SECONDS",
      description =
          "How long a voter keeps serving after it has left the client Service (default: 5).")
  private int routingSeconds = 5;

  @Option(
      names = "--ready-port",
      paramLabel = "PORT",
      description =
          "Accept connections on this port once the cluster id is recorded, for a readiness probe.")
  private int readyPort;

  private String reported = "";

  @Override
  void run() throws IOException, InterruptedException {
    Operator operator =
        new Operator(
            options.connect(),
            domain,
            client::endpoints,
            (endpoint, call) -> new ApiClient(List.of(endpoint)).call(call),
            this::step,
            Duration.ofSeconds(routingSeconds));
    boolean announced = readyPort == 0;
    while (true) {
      try {
        operator.round(roles);
      } catch (IOException | JacksonException e) {
        report(String.valueOf(e.getMessage()));
      }
      if (!announced && operator.hasRecorded()) {
        announced = true;
        ServerSocket probes = new ServerSocket(readyPort);
        Thread.ofPlatform().daemon().name("tidemark-ready").start(() -> acceptAll(probes));
      }
      TimeUnit.SECONDS.sleep(PAUSE_SECONDS);
    }
  }

  private static void acceptAll(ServerSocket probes) {
    try (probes) {
      while (true) {
        probes.accept().close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean step(String voters) {
    StepResult progress =
        new Reconciler(client::endpoints, System::nanoTime).step(WantedVoters.parse(voters, true));
    report(
        switch (progress) {
          case StepResult.Reached _ -> "reconciled: the voters are " + voters;
          case StepResult.Changed changed -> "done: " + changed.change().text();
          case StepResult.Waiting waiting -> "waiting: " + waiting.reason();
        });
    return progress instanceof StepResult.Reached;
  }

  private void report(String news) {
    if (!news.equals(reported)) {
      print(news);
      reported = news;
    }
  }
}
