package io.tidemark.tools;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.server.ServingMember;
import io.tidemark.server.command.CommandSetup;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;

/**
 * The training run for the AOT cache of client commands. It runs the most frequent ones against
 * fixed responses. A real node would put its own classes into the cache, and every command would
 * then load them.
 */
public final class ClientTraining {
  private static final List<String> COMMANDS =
      List.of("generate", "generate --ref a", "namespace list", "cluster status");

  /** Bodies by request path. Other paths get {@link #IDS}. */
  private static final Map<String, String> RESPONSES =
      Map.of(
          "/v1/namespaces",
          """
          {"namespaces":[{"name":"orders","generation":1,"kind":"sequence","mode":"range",
           "start":"1","step":"1","range_size_min":"1","range_size_max":"1","reset":"none",
           "description":"","labels":{},"changed_at":"2026-01-01T00:00:00.001Z",
           "high_water_mark":"1","values_left":"1","per_second":0.5}]}
          """,
          "/v1/cluster",
          """
          {"leader":"n1","term":1,"self":"n1","access":"off","issuers":[],
           "replicated_time":"2026-01-01T00:00:00.001Z",
           "members":[{"name":"n1","role":"voter","state":"up","raft_address":"127.0.0.1:7400",
            "http_address":"127.0.0.1:8080","raft_role":"leader","leader":"n1","term":1,
            "commit_index":1,"applied_index":1,"lag":0,"version":"1","ready":true,"draining":false,
            "clock_offset_millis":0,"peer_tls":"off","history_differs_from":[]}]}
          """,
          "/v1/cluster/findings",
          """
          {"findings":[{"severity":"warning","check":"access","message":"a"}]}
          """);

  private static final String IDS = "{\"id\":\"1\"}";
  private static final String CONTENT_LENGTH = "Content-Length: ";

  private ClientTraining() {}

  /** Exits with 0 if all commands succeed. */
  public static void main(String[] args) throws IOException {
    CommandSetup.prepareProcess();
    List<String> failed = run();
    failed.forEach(command -> System.err.println("the training run failed at: " + command));
    System.exit(failed.isEmpty() ? 0 : 1);
  }

  /** Runs the commands, and returns those that failed. */
  static List<String> run() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofPlatform().name("tidemark-training").daemon().start(() -> serve(server));
      String endpoint = " --endpoints http://127.0.0.1:" + server.getLocalPort();
      return COMMANDS.stream().filter(command -> execute(command + endpoint) != 0).toList();
    }
  }

  private static int execute(String line) {
    String[] arguments = line.split(" ", -1);
    return Tidemark.commandLine(ServingMember::start, Map.of(), arguments)
        .setOut(new PrintWriter(Writer.nullWriter()))
        .execute(arguments);
  }

  private static void serve(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket connection = server.accept()) {
        respond(connection);
      } catch (IOException e) {
        if (!server.isClosed()) {
          System.err.println("a request of the training run failed: " + e);
        }
      }
    }
  }

  private static void respond(Socket connection) throws IOException {
    BufferedReader request =
        new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
    String body = IDS;
    int length = 0;
    for (String line = request.readLine();
        line != null && !line.isEmpty();
        line = request.readLine()) {
      if (line.startsWith("GET ")) {
        body = RESPONSES.getOrDefault(line.split("[ ?]", -1)[1], IDS);
      } else if (line.startsWith(CONTENT_LENGTH)) {
        length = Integer.parseInt(line.substring(CONTENT_LENGTH.length()));
      }
    }
    // Closing a connection with unread bytes would reset it.
    var _ = request.skip(length);
    String response =
        "HTTP/1.1 200 OK\r\nConnection: close\r\n%s%d\r\n\r\n%s"
            .formatted(CONTENT_LENGTH, body.length(), body);
    connection.getOutputStream().write(response.getBytes(US_ASCII));
  }
}
