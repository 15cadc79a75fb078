package io.tidemark.tools;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.server.Member;
import io.tidemark.server.ServingMember;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated("A stopping node waits only a second for the request")
final class ShutdownTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final int port = FreePorts.row(2);
  private final String http = "127.0.0.1:" + port;

  @TempDir private Path directory;

  @Test
  void aRequestWhoseKeyIsLookedUpWhileTheNodeStopsGetsAResponse() throws Exception {
    FutureTask<Boolean> drain = new FutureTask<>(start()::drain);
    ApiKeyText key =
        ApiKeyText.of(new AccessKeyId("a".repeat(16)), new byte[ApiKeyText.SECRET_BYTES]);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      String head =
          """
          POST /generate HTTP/1.1\r
          Host: localhost\r
          Authorization: Bearer %s\r
          Expect: 100-continue\r
          Content-Length: 2\r
          \r
          """
              .formatted(key.reveal());
      socket.getOutputStream().write(head.getBytes(US_ASCII));
      assertEquals("HTTP/1.1 100 Continue", in.readLine());
      assertEquals("", in.readLine());
      // This makes the node look the key up again when the body arrives.
      assertEquals(0, CommandRun.run("access", "enable", "--endpoints", "http://" + http).exit());

      Thread.ofPlatform().start(drain);
      await().atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until(this::isPortClosed);
      socket.getOutputStream().write("{}".getBytes(US_ASCII));

      assertEquals("HTTP/1.1 401 Unauthorized", in.readLine());
    } finally {
      drain.run();
    }
    assertTrue(drain.get());
  }

  private Member start() throws Exception {
    Map<String, String> flags =
        Map.of(
            "name",
            "n1",
            "data_dir",
            directory.resolve("data").toString(),
            "http",
            http,
            "peers",
            "n1=127.0.0.1:" + (port + 1));
    var loaded = (LoadedConfig.Valid) NodeConfigLoader.load("", flags, Map.of());
    Member member = ServingMember.start(loaded.config());
    await()
        .atMost(PATIENCE)
        .until(() -> CommandRun.run("generate", "--endpoints", "http://" + http).exit() == 0);
    return member;
  }

  private boolean isPortClosed() {
    try {
      new Socket(InetAddress.getLoopbackAddress(), port).close();
      return false;
    } catch (IOException e) {
      return true;
    }
  }
}
