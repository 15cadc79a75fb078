package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.server.HealthProbe;
import io.tidemark.server.Member;
import io.tidemark.server.ServingMember;
import io.tidemark.server.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Commands against a real node that serves HTTPS. */
@Tag("slow")
@Isolated
final class TlsCommandsTest {

  @TempDir private static Path directory;

  private static TlsFiles files;
  private static String endpoint;
  private static Member member;

  @BeforeAll
  static void start() throws Exception {
    files = TestCertificate.in(directory);
    int port = FreePorts.row(2);
    endpoint = "https://127.0.0.1:" + port;
    Map<String, String> flags =
        Map.of(
            "name",
            "n1",
            "data_dir",
            directory.resolve("data").toString(),
            "http",
            "127.0.0.1:" + port,
            "peers",
            "n1=127.0.0.1:" + (port + 1),
            "tls.certificate",
            files.certificate().toString(),
            "tls.key",
            files.key().toString());
    member =
        switch (NodeConfigLoader.load("", flags, Map.of())) {
          case LoadedConfig.Valid(NodeConfig config, _) -> ServingMember.start(config);
          case LoadedConfig.Refused(List<String> faults) -> throw new AssertionError(faults);
        };
    Awaitility.await().until(() -> run("generate").exit() == 0);
  }

  @AfterAll
  static void stop() {
    member.drain();
  }

  private static CommandRun run(String... command) {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(
        List.of("--endpoints", endpoint, "--ca-certificate", files.certificate().toString()));
    return CommandRun.run(all.toArray(String[]::new));
  }

  private static void requireSuccess(CommandRun run) {
    assertEquals(0, run.exit(), run.err());
  }

  @Test
  void commandsConnectToANodeWithATrustedCertificate() {
    requireSuccess(run("cluster", "status"));
    requireSuccess(run("bench", "--duration", "1", "--warm-up", "0"));
    requireSuccess(run("snapshot", "save", directory.resolve("saved").toString()));
    requireSuccess(run("debug", "bundle", directory.resolve("bundle").toString()));
  }

  @Test
  void theHealthProbeTrustsTheNodesOwnCertificate() throws Exception {
    Map<String, String> environment =
        Map.of(
            "TIDEMARK_HTTP", endpoint.substring("https://".length()),
            "TIDEMARK_TLS_CERTIFICATE", files.certificate().toString());
    String response =
        HealthProbe.fetch(
            HealthProbe.socket(environment), HealthProbe.address(environment), "/health/readiness");
    assertTrue(response.startsWith("HTTP/1.1 200 "), response);
  }

  @Test
  void anUntrustedCertificateIsReportedAsTheCause() {
    CommandRun run = CommandRun.run("generate", "--endpoints", endpoint);
    assertEquals(3, run.exit());
    assertTrue(run.err().contains("its certificate is not accepted"), run.err());
    assertTrue(run.err().contains("--ca-certificate"), run.err());
  }

  @Test
  void theWrongSchemeGetsAHintAtTheRightOne() {
    String clearText = endpoint.replace("https://", "http://");
    for (String[] command :
        new String[][] {
          {"generate"},
          {"cluster", "status"},
          {"cluster", "transfer-leader"},
          {"cluster", "limits", "set", "--documents=5000"},
          {"namespace", "set", "orders", "max=9"},
        }) {
      String[] all = Arrays.copyOf(command, command.length + 2);
      all[command.length] = "--endpoints";
      all[command.length + 1] = clearText;
      CommandRun run = CommandRun.run(all);
      assertEquals(3, run.exit(), run.err());
      String advice = "%s: it speaks HTTPS; write %s\n".formatted(clearText, endpoint);
      assertTrue(run.err().contains(advice), run.err());
    }
  }

  @Test
  void aPatchFailsOverAfterTheWrongScheme() {
    String both = endpoint.replace("https://", "http://") + "," + endpoint;
    requireSuccess(
        CommandRun.run(
            "cluster",
            "limits",
            "set",
            "--documents=5000000",
            "--endpoints=" + both,
            "--ca-certificate=" + files.certificate()));
  }

  @Test
  void httpsToAPlaintextNodeGetsAHint() throws IOException {
    try (ServerSocket node = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> respondWithBadRequest(node));
      String address = "127.0.0.1:" + node.getLocalPort();
      CommandRun run = CommandRun.run("generate", "--endpoints", "https://" + address);
      assertEquals(3, run.exit(), run.err());
      assertTrue(
          run.err().contains("it speaks HTTP without encryption; write http://" + address + "\n"),
          run.err());
    }
  }

  /** Responds as a node does to a malformed request. */
  private static void respondWithBadRequest(ServerSocket node) {
    while (!node.isClosed()) {
      try (Socket caller = node.accept()) {
        var _ = caller.getInputStream().read(new byte[4_096]);
        caller
            .getOutputStream()
            .write(
                "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
      } catch (IOException e) {
        // The client disconnected, or the test is over.
      }
    }
  }

  @Test
  void aFileWithoutCertificatesIsRejected() {
    CommandRun run = CommandRun.run("generate", "--ca-certificate", files.key().toString());
    assertEquals(2, run.exit());
    assertTrue(run.err().contains("--ca-certificate"), run.err());
  }
}
