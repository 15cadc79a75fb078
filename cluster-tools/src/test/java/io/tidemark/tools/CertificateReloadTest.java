package io.tidemark.tools;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.tls.CertificateAuthority;
import io.tidemark.node.cluster.tls.PemText;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** SIGHUP to a real server that is still waiting for its peers. */
@Tag("slow")
@Isolated
final class CertificateReloadTest {

  @TempDir private Path directory;

  private final int ports = FreePorts.row(5);

  @Test
  void everyPortKeepsItsCertificateAfterABadFileAndLoadsTheNextGoodOne() throws Exception {
    Path pem = directory.resolve("node.pem");
    Path ca = directory.resolve("ca.pem");
    issue(pem, ca);
    try (TestProcess server = server(pem, ca)) {
      awaitServed(server, ca);

      Files.writeString(pem, "-----BEGIN CERTIFICATE-----");
      server.hangUp();
      server.awaitSaid("the HTTPS certificate stays as it was");
      server.awaitSaid("the Redis certificate stays as it was");
      awaitServed(server, ca);

      issue(pem, ca);
      server.hangUp();
      awaitServed(server, ca);
    }
  }

  /** Starts the server with the signal ignored, as the launcher does. */
  private TestProcess server(Path pem, Path ca) throws IOException {
    List<String> command =
        TestProcess.java(
            Tidemark.class,
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
    command.addFirst("nohup");
    command.addAll(
        List.of(
            "server",
            "--name=n1",
            "--data-dir=" + directory.resolve("n1"),
            "--http=" + address(0),
            "--redis=" + address(1),
            "--raft=" + address(2),
            "--peers=n1=%s,n2=%s,n3=%s".formatted(address(2), address(3), address(4)),
            "--tls-certificate=" + pem,
            "--tls-key=" + pem,
            "--peer-tls-mode=required",
            "--peer-tls-certificate=" + pem,
            "--peer-tls-key=" + pem,
            "--peer-tls-authority=" + ca));
    return TestProcess.start(directory, Map.of(), command);
  }

  private String address(int offset) {
    return "127.0.0.1:" + (ports + offset);
  }

  /** Waits for less than the minute after which the files are read anyway. */
  private void awaitServed(TestProcess server, Path ca) {
    var sockets = new OutboundTrust(ca).context().getSocketFactory();
    Awaitility.await()
        .atMost(Duration.ofSeconds(50))
        .untilAsserted(() -> {
          for (int port = ports; port < ports + 3; port++) {
            try (SSLSocket socket = (SSLSocket) sockets.createSocket("127.0.0.1", port)) {
              socket.startHandshake();
            } catch (IOException e) {
              throw new AssertionError("port %d: %s%n%s".formatted(port, e, server.output()), e);
            }
          }
        });
  }

  private static void issue(Path pem, Path ca) throws IOException {
    Instant now = Instant.now();
    Duration life = Duration.ofDays(100);
    CertificateAuthority authority = CertificateAuthority.create(now, life);
    KeyPair pair = CertificateAuthority.newKey();
    Files.writeString(ca, PemText.of(authority.certificate()));
    Files.writeString(
        pem,
        PemText.of(pair.getPrivate())
            + PemText.of(authority.issue(new NodeName("n1"), pair.getPublic(), now, life)));
  }
}
