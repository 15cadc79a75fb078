package io.tidemark.tools;

import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.server.HealthProbe;
import io.tidemark.server.Member;
import io.tidemark.server.TidemarkServer;
import io.tidemark.server.Umask;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.definitions.DefinitionsException;
import io.tidemark.tools.definitions.DefinitionsFile;
import io.tidemark.tools.demo.DemoDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/**
 * Runs a temporary cluster and exercises it, so that the JVM's ahead-of-time cache records the
 * classes that a server loads. Leaves no files behind.
 */
@Command(
    name = "train",
    hidden = true,
    description = "Run the training workload for the ahead-of-time cache, then exit.")
final class TrainCommand implements Callable<Integer> {

  private static final int READY_TRIES_MAX = 600;
  private static final long READY_PAUSE_NANOS = 100_000_000;
  private static final int ROUNDS = 50;
  private static final String PEERS = "n1=127.0.0.1:7400,n2=127.0.0.1:7401,n3=127.0.0.1:7402";

  private final Member.Start start;

  TrainCommand(Member.Start start) {
    this.start = start;
  }

  @Override
  public Integer call()
      throws IOException, InterruptedException, StartRefusedException, DefinitionsException {
    readServerCommand();
    try (DemoDirectory directory = DemoDirectory.open(null);
        TrainingCluster cluster = new TrainingCluster(start, directory.path())) {
      ExitCode result = cluster.start() ? trainAll(cluster.endpoints()) : ExitCode.FAILED;
      if (result == ExitCode.OK) {
        result = trainAll(List.of(cluster.startIssuer()));
      }
      if (result == ExitCode.OK) {
        applyDefinitions(new ApiClient(cluster.endpoints()), directory.path());
        takeSnapshots(new ApiClient(cluster.endpoints()));
        // Also train a restart from a checkpoint.
        result = cluster.restartWithTls() ? trainAll(cluster.endpoints()) : ExitCode.FAILED;
      }
      return result.code();
    }
  }

  /** A test node does this before it reports that it serves. */
  private static void applyDefinitions(ApiClient client, Path directory)
      throws IOException, DefinitionsException {
    String yaml = "tenants: {default: {namespaces: {planned: {kind: sequence, start: 10}}}}";
    DefinitionsFile.read(Files.writeString(directory.resolve("ids.yaml"), yaml)).applyTo(client);
  }

  private static void takeSnapshots(ApiClient client) {
    for (String member : List.of("n1", "n2")) {
      call(client, "POST", "/v1/cluster/members/%s/snapshot".formatted(member), null);
    }
  }

  /** Runs the server command up to the point where it would start the node. */
  static void readServerCommand() {
    Member.Start refusing =
        config -> {
          throw new StartRefusedException(
              StartRefusedException.Kind.FAILED,
              config.name() + " is not started in a training run");
        };
    String[] server = {
      "server", "--name", "n1", "--data-dir", "n1", "--http", "127.0.0.1:8080", "--peers", PEERS
    };
    // A server keeps its umask, but the cache is written at exit and other users must read it.
    int umask = Umask.restrict();
    try {
      TidemarkServer.commandLine(refusing, Map.of(), server).execute(server);
      // Refused, because the name is a voter's.
      String[] issuer = {"issuer", "--name", "n1", "--peers", PEERS};
      TidemarkServer.commandLine(refusing, Map.of(), issuer)
          .setErr(new PrintWriter(Writer.nullWriter()))
          .execute(issuer);
    } finally {
      Umask.set(umask);
    }
  }

  private static ExitCode trainAll(List<Endpoint> endpoints) {
    for (Endpoint endpoint : endpoints) {
      probe(endpoint);
      ExitCode result = train(new ApiClient(List.of(endpoint)));
      if (result != ExitCode.OK) {
        return result;
      }
    }
    return ExitCode.OK;
  }

  private static void probe(Endpoint endpoint) {
    try {
      HealthProbe.fetch(
          new Socket(),
          new InetSocketAddress(endpoint.base().getHost(), endpoint.base().getPort()),
          "/health/liveness");
    } catch (IOException e) {
      // A busy machine may time out. The node still loads the classes of its health route.
      System.err.println("the health probe failed: " + e);
    }
  }

  private static ExitCode train(ApiClient client) {
    if (!awaitReady(client)) {
      return ExitCode.UNREACHABLE;
    }
    call(client, "PUT", "/v1/namespaces/train", "{\"kind\":\"sequence\"}");
    call(client, "PUT", "/v1/namespaces/orderly", "{\"kind\":\"sequence\",\"mode\":\"monotonic\"}");
    call(client, "PUT", "/v1/namespaces/invoices", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
    // Timestamps take the path of a busy counter, which training is too short to reach.
    call(client, "PUT", "/v1/namespaces/clock", "{\"kind\":\"timestamp\"}");
    call(
        client,
        "PUT",
        "/v1/namespaces/inbox",
        "{\"kind\":\"sequence\",\"series_counter\":\"unprinted\"}");
    for (int i = 0; i < ROUNDS; i++) {
      for (String format : List.of("uuid7", "uuid4", "ulid", "snowflake")) {
        call(client, "POST", "/generate", "{\"format\":\"%s\",\"count\":10}".formatted(format));
      }
      call(client, "POST", "/generate", "{}");
      call(client, "POST", "/generate", "{\"namespace\":\"train\"}");
      call(client, "POST", "/generate", "{\"namespace\":\"orderly\"}");
      call(client, "POST", "/generate", "{\"namespace\":\"clock\"}");
      call(client, "POST", "/generate", "{\"namespace\":\"inbox\",\"series\":\"ann\"}");
      call(client, "POST", "/generate", "{\"namespace\":\"nowhere\"}");
      trainDocuments(client, UUID.randomUUID().toString());
    }
    for (String path :
        List.of("/v1/cluster", "/v1/namespaces", "/health", "/metrics", "/version")) {
      call(client, "GET", path, null);
    }
    call(client, "DELETE", "/v1/namespaces/train", null);
    return ExitCode.OK;
  }

  private static void trainDocuments(ApiClient client, String name) {
    call(
        client, "POST", "/generate", "{\"namespace\":\"invoices\",\"ref\":\"%s\"}".formatted(name));
    client.call(
        ApiCall.rawMutation("POST", "/generate", "{\"namespace\":\"invoices\"}")
            .withHeader("Idempotency-Key", name));
    call(client, "PUT", "/v1/transactions/" + name, "{\"reserve\":[{\"namespace\":\"invoices\"}]}");
    call(client, "POST", "/v1/transactions/" + name + "/commit", null);
  }

  private static boolean awaitReady(ApiClient client) {
    for (int i = 0; i < READY_TRIES_MAX; i++) {
      if (call(client, "GET", "/health/readiness", null) instanceof ApiResult.Response response
          && response.status() == 200) {
        return true;
      }
      LockSupport.parkNanos(READY_PAUSE_NANOS);
    }
    return false;
  }

  private static ApiResult call(
      ApiClient client, String method, String path, @Nullable String body) {
    return client.call(new ApiCall(method, path, body, "application/json", true));
  }
}
