package io.tidemark.server.command;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DnsCacheTest {

  /** In its own process, because Java reads the settings once. */
  @Test
  void aHostThatAppearsAndMovesIsFound(@TempDir Path directory) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.net.hosts.file=" + Files.createFile(directory.resolve("hosts")),
                "-cp",
                System.getProperty("java.class.path"),
                DnsCacheTest.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  public static void main(String[] args) throws Exception {
    DnsCache.shorten();
    Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
    assertThrows(UnknownHostException.class, () -> InetAddress.getByName("founder"));
    Files.writeString(hosts, "127.0.0.1 founder\n");
    assertEquals("127.0.0.1", InetAddress.getByName("founder").getHostAddress());
    Files.writeString(hosts, "127.0.0.2 founder\n");
    await()
        .atMost(Duration.ofSeconds(10))
        .until(() -> InetAddress.getByName("founder").getHostAddress().equals("127.0.0.2"));
  }
}
