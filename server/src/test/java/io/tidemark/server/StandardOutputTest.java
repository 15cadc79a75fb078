package io.tidemark.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A reader begins only once the writer has filled its buffer and stopped making progress. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class StandardOutputTest {
  /** These exceed the buffers of a TCP connection. */
  private static final int LINES = 4_000;

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  private Process process;

  @AfterEach
  void end() {
    process.destroyForcibly();
  }

  /** systemd's journal is one socket for both streams. */
  @Test
  void aSlowReaderOfTheSocketLosesNoLogLine() throws IOException {
    try (ServerSocket journal = new ServerSocket(0, 1, LOOPBACK)) {
      start("err", ">/dev/tcp/127.0.0.1/%d 2>&1".formatted(journal.getLocalPort()));
      try (Socket socket = journal.accept()) {
        assertAllLinesArrive(socket.getInputStream());
      }
    }
  }

  @Test
  void aSlowReaderOfThePipeLosesNoOutput() throws IOException {
    start("out", "");

    assertAllLinesArrive(process.getInputStream());
  }

  /** The process reports on a connection of its own that it has stalled or finished. */
  private void start(String stream, String redirection) throws IOException {
    try (ServerSocket stalled = new ServerSocket(0, 1, LOOPBACK)) {
      process =
          new ProcessBuilder(
                  "bash",
                  "-c",
                  "exec \"$0\" \"$@\" " + redirection,
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "--enable-native-access=ALL-UNNAMED",
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Lines.class.getName(),
                  stream,
                  String.valueOf(stalled.getLocalPort()))
              .start();
      stalled.accept().close();
    }
  }

  private static void assertAllLinesArrive(InputStream output) {
    int[] numbers =
        new BufferedReader(new InputStreamReader(output, US_ASCII))
            .lines()
            .filter(line -> line.startsWith(" ")) // The JVM may print notices.
            .mapToInt(line -> Integer.parseInt(line.strip()))
            .toArray();
    assertEquals(LINES, numbers.length);
    for (int i = 0; i < LINES; i++) {
      assertEquals(i, numbers[i]);
    }
  }

  /** Prints numbered lines to the stream that its argument names. */
  static final class Lines {
    /** A writer whose writes time out still gets through a few lines. */
    private static final int SLOW_LINES = 20;

    private Lines() {}

    public static void main(String[] args) throws IOException, InterruptedException {
      StandardOutput.limitWaits();
      PrintStream stream = args[0].equals("out") ? System.out : System.err;
      AtomicInteger printed = new AtomicInteger();
      Thread writer =
          Thread.ofPlatform()
              .start(() -> {
                for (; printed.get() < LINES; printed.incrementAndGet()) {
                  stream.println(" ".repeat(4_000) + printed);
                }
              });
      int seen;
      do {
        seen = printed.get();
      } while (!writer.join(Duration.ofMillis(500))
          && (seen == 0 || printed.get() > seen + SLOW_LINES));
      new Socket(LOOPBACK, Integer.parseInt(args[1])).close();
    }
  }
}
