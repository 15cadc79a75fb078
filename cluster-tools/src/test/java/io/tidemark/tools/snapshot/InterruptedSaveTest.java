package io.tidemark.tools.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.tools.Tidemark;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated
final class InterruptedSaveTest {
  @TempDir Path directory;

  @Test
  void aSaveThatIsTerminatedLeavesNoFile() throws Exception {
    HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    node.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(new byte[1 << 20]);
          exchange.getResponseBody().flush(); // The rest never comes.
        });
    node.start();
    try (WatchService changes = directory.getFileSystem().newWatchService()) {
      directory.register(changes, StandardWatchEventKinds.ENTRY_MODIFY);
      Process save =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Tidemark.class.getName(),
                  "snapshot",
                  "save",
                  directory.resolve("backup").toString(),
                  "--endpoints=http://127.0.0.1:" + node.getAddress().getPort())
              .start();
      try {
        assertNotNull(changes.poll(1, TimeUnit.MINUTES), "the download never began");
        save.toHandle().destroy();
        assertTrue(save.waitFor(1, TimeUnit.MINUTES));
        assertEquals(128 + 15, save.exitValue());
      } finally {
        save.destroyForcibly();
      }
    } finally {
      node.stop(0);
    }
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(), files.toList());
    }
  }
}
