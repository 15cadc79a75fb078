package io.tidemark.redis;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.http.capacity.ClientLimits;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.cluster.tls.CertificateAuthority;
import io.tidemark.node.cluster.tls.PemText;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the server on a real socket. */
final class RedisServerTest {

  private static final int FIRST_PORT = Integer.getInteger("tidemark.test.ports", 0);
  private static final int RESPONSE_MILLIS_MAX = 20_000;

  @AutoClose private final InMemoryNode node = new InMemoryNode();

  static HostPort freeAddress() throws IOException {
    try (ServerSocket socket = new ServerSocket(FIRST_PORT, 1, InetAddress.getLoopbackAddress())) {
      return new HostPort("127.0.0.1", socket.getLocalPort());
    }
  }

  private RedisServer start(HostPort address, @Nullable TlsFiles tls) throws IOException {
    return start(node, address, tls);
  }

  static RedisServer start(InMemoryNode node, HostPort address, @Nullable TlsFiles tls)
      throws IOException {
    return RedisServer.start(
        new RedisServer.Dependencies(
            node,
            new SimpleMeterRegistry(),
            RandomGenerator.of("L64X128MixRandom"),
            System::nanoTime,
            new ClientLimits(8, 0, 32, 1 << 20),
            TrustedProxies.NONE),
        address,
        tls);
  }

  /** Sends a command, and reads until the server closes the connection. */
  private static String send(Socket socket, String command) throws IOException {
    socket.setSoTimeout(RESPONSE_MILLIS_MAX);
    socket.getOutputStream().write((command + "\r\nQUIT\r\n").getBytes(StandardCharsets.US_ASCII));
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
  }

  @Test
  void servesItsPortExclusivelyUntilStopped() throws IOException {
    HostPort address = freeAddress();
    RedisServer server = start(address, null);
    try (Socket socket = new Socket(address.host(), address.port())) {
      assertEquals(":1\r\n+OK\r\n", send(socket, "INCR a"));
      IOException taken = assertThrows(IOException.class, () -> start(address, null));
      assertTrue(String.valueOf(taken.getMessage()).contains("with --redis"), taken::getMessage);
    } finally {
      server.stop();
    }
    assertThrows(IOException.class, () -> new Socket(address.host(), address.port()).close());
  }

  /** Sends a file as {@code nc -N} does. */
  private static List<String> sendFile(Socket socket, String text) throws IOException {
    socket.setSoTimeout(RESPONSE_MILLIS_MAX);
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    socket.shutdownOutput();
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .lines()
        .toList();
  }

  private static String seeds(String prefix) {
    return IntStream.range(0, 60).mapToObj(i -> "SET " + prefix + i + " 50\n").collect(joining());
  }

  @Test
  void aSeedFileIsServedToItsEnd() throws IOException {
    HostPort address = freeAddress();
    RedisServer server = start(address, null);
    try (Socket many = new Socket(address.host(), address.port());
        Socket odd = new Socket(address.host(), address.port());
        Socket empty = new Socket(address.host(), address.port());
        Socket check = new Socket(address.host(), address.port())) {
      assertEquals(Collections.nCopies(60, "+OK"), sendFile(many, seeds("k")));
      assertLinesMatch(
          List.of(
              "-ERR unknown command .*byte order mark.*",
              "-ERR unknown command '#'.*",
              "-ERR unknown command 'DEL'.*",
              "+OK",
              "-ERR Protocol error: the last command is incomplete.*"),
          sendFile(odd, "\uFEFFSET a 1\n# old shop\nDEL b\nSET \"b\" 20\nSET c 48"));
      assertEquals(List.of(), sendFile(empty, ""));
      assertEquals(List.of(":51", ":21", ":0"), sendFile(check, "INCR k59\nINCR b\nEXISTS c\n"));
    } finally {
      server.stop();
    }
  }

  @Test
  void leakedConnectionsMakeRoomForNewOnes() throws IOException {
    HostPort address = freeAddress();
    RedisServer server = start(address, null);
    List<Socket> leaked = new ArrayList<>();
    try {
      for (int i = 0; i < 100; i++) {
        Socket socket = new Socket(address.host(), address.port());
        leaked.add(socket);
        socket.setSoTimeout(RESPONSE_MILLIS_MAX);
        socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
        assertEquals(
            "+PONG\r\n",
            new String(socket.getInputStream().readNBytes(7), StandardCharsets.US_ASCII));
      }
      assertEquals(-1, leaked.getFirst().getInputStream().read());
    } finally {
      server.stop();
      for (Socket socket : leaked) {
        socket.close();
      }
    }
  }

  @Test
  void aKeyStopsAtItsMaximumLength() throws IOException {
    SequenceRule rule =
        SequenceRule.DEFAULT
            .withStart(9)
            .withNumbering(new Numbering(0, false, SeriesCounter.SEPARATE, List.of(), 1));
    node.commit(
        RequestContext.ofNode(),
        new NamespaceCommand.PutNamespace(
            new NamespaceName("a"), NamespaceRule.of(rule), Precondition.none(), false, false));
    HostPort address = freeAddress();
    RedisServer server = start(address, null);
    try (Socket first = new Socket(address.host(), address.port());
        Socket second = new Socket(address.host(), address.port())) {
      assertEquals(":9\r\n+OK\r\n", send(first, "INCR a"));
      String refusal = send(second, "INCR a");
      assertTrue(refusal.startsWith("-") && refusal.contains("max_length"), refusal);
    } finally {
      server.stop();
    }
  }

  @Test
  void usesTlsWithACertificate(@TempDir Path directory) throws Exception {
    TlsFiles files = certificate(directory);
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(files.read());
    SSLContext trusting = SSLContext.getInstance("TLS");
    trusting.init(null, trust.getTrustManagers(), null);
    HostPort address = freeAddress();
    RedisServer server = start(address, files);
    try (Socket socket = trusting.getSocketFactory().createSocket(address.host(), address.port());
        Socket clear = new Socket(address.host(), address.port())) {
      assertEquals(":1\r\n+OK\r\n", send(socket, "INCR a"));
      assertEquals("", plaintextResponse(clear));
      SSLSocketFactory sockets = trusting.getSocketFactory();
      try (Socket file = sockets.createSocket(address.host(), address.port())) {
        var _ = sendFile(file, seeds("k"));
      }
      Awaitility.await()
          .atMost(Duration.ofMillis(RESPONSE_MILLIS_MAX))
          .untilAsserted(() -> {
            try (Socket check = sockets.createSocket(address.host(), address.port())) {
              assertEquals(":1\r\n+OK\r\n", send(check, "EXISTS k59"));
            }
          });
    } finally {
      server.stop();
    }
  }

  /** The connection is closed or reset, possibly after a TLS alert. */
  private static String plaintextResponse(Socket socket) {
    try {
      String response = send(socket, "PING");
      return response.contains("PONG") ? response : "";
    } catch (IOException e) {
      return "";
    }
  }

  private static TlsFiles certificate(Path directory) throws IOException {
    Instant now = Instant.now();
    Duration life = Duration.ofDays(1);
    KeyPair pair = CertificateAuthority.newKey();
    X509Certificate certificate =
        CertificateAuthority.create(now, life)
            .issue(new NodeName("localhost"), pair.getPublic(), now, life);
    return new TlsFiles(
        Files.writeString(directory.resolve("node.crt"), PemText.of(certificate)),
        Files.writeString(directory.resolve("node.key"), PemText.of(pair.getPrivate())));
  }
}
