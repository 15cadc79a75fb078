package io.tidemark.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.tidemark.server.StandardOutput;
import io.tidemark.server.TidemarkServer;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs code that swallows an OutOfMemoryError, with the JVM options of a member or an issuer. */
final class ExhaustionIT {
  private static final int ABORTED = 134;
  private static final String REPORT = "report";
  private static final int DIRECT_BYTES_MAX = 8 << 20;

  @TempDir Path directory;

  private record Finished(int exit, String output) {}

  @ParameterizedTest
  @CsvSource({
    "server, thread, unable to create native thread",
    "issuer, thread, unable to create native thread",
    "server, peer-buffer, direct buffer memory",
    "issuer, peer-buffer, direct buffer memory"
  })
  void aNodeExitsWithTheCause(String role, String resource, String cause) throws Exception {
    Finished finished = run(role, resource);

    assertEquals(ABORTED, finished.exit(), finished.output());
    assertTrue(
        finished
            .output()
            .lines()
            .anyMatch(line -> line.matches(".*fatal error: .*" + cause + ".*")),
        finished.output());
  }

  @ParameterizedTest
  @ValueSource(strings = {"server", "issuer"})
  void whatClientsCanExhaustDoesNotEndANode(String role) throws Exception {
    Finished finished = run(role, "client-buffer", "text");

    assertEquals(0, finished.exit(), finished.output());
    assertEquals("OutOfDirectMemoryError\nOutOfMemoryError\n", finished.output());
  }

  @ParameterizedTest
  @CsvSource({"server, thread, 134", "issuer, thread, 134", "server, heap, 3"})
  void aStalledReaderOfThePipeDoesNotPreventTheExit(String role, String resource, int exit)
      throws Exception {
    Process process = jvm(role, "output," + resource).start();

    assertEquals(exit, exitOf(process));
    if (exit == ABORTED) {
      assertTrue(Files.readString(report()).contains("unable to create native thread"));
    }
  }

  /** systemd's journal is a socket. */
  @Test
  void aStalledReaderOfTheSocketDoesNotPreventTheExit() throws Exception {
    try (ServerSocket reader = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      ProcessBuilder jvm = jvm("server", "output,thread");
      String redirect =
          "exec \"$0\" \"$@\" >/dev/tcp/127.0.0.1/%d 2>&1".formatted(reader.getLocalPort());
      jvm.command().addAll(0, List.of("bash", "-c", redirect));

      assertEquals(ABORTED, exitOf(jvm.start()));
      assertTrue(Files.readString(report()).contains("unable to create native thread"));
    }
  }

  /** A full named pipe stands in for a file on a hung disk. */
  @Test
  void aReportThatCannotBeWrittenDoesNotPreventTheExit() throws Exception {
    assertEquals(0, exitOf(new ProcessBuilder("mkfifo", report().toString()).start()));

    assertEquals(ABORTED, exitOf(jvm("server", "output,report,thread").start()));
  }

  @Test
  void aStalledReaderDoesNotPreventTheRefusalOfAStart() throws Exception {
    assertEquals(2, exitOf(jvm("server", "output,refusal").start()));
  }

  @Test
  void thePackageKeepsOnlyTheNewestReports() throws Exception {
    for (int pid = 1; pid <= 7; pid++) {
      Path report = Files.createFile(directory.resolve("hs_err_pid%d.log".formatted(pid)));
      Files.setLastModifiedTime(report, FileTime.from(pid, TimeUnit.DAYS));
    }
    Files.setLastModifiedTime(
        Files.createFile(directory.resolve("identity")), FileTime.fromMillis(0));
    String command = LoopbackHosts.unit().getProperty("ExecStartPre").replaceFirst("^-", "");

    assertEquals(
        0, exitOf(new ProcessBuilder("sh", "-c", command).directory(directory.toFile()).start()));
    try (Stream<Path> left = Files.list(directory)) {
      assertEquals(
          "hs_err_pid3.log hs_err_pid4.log hs_err_pid5.log hs_err_pid6.log hs_err_pid7.log"
              + " identity",
          left.map(file -> file.getFileName().toString()).sorted().collect(joining(" ")));
    }
  }

  private Path report() {
    return directory.resolve(REPORT);
  }

  /** The output goes through a pipe, which has room for all of it. */
  private Finished run(String role, String... resources) throws Exception {
    Process process = jvm(role, String.join(",", resources)).start();
    int exit = exitOf(process);
    return new Finished(exit, new String(process.getInputStream().readAllBytes(), UTF_8));
  }

  private ProcessBuilder jvm(String role, String resources) throws URISyntaxException {
    Path home = RealProcess.launcher().resolveSibling("");
    Path tests = Path.of(Exhaust.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    return new ProcessBuilder(
            "sh",
            "-c",
            "ulimit -c 0 && exec \"$0\" \"$@\"",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + home.resolve("conf/jvm.options"),
            "@" + home.resolve("conf/jvm-%s.options".formatted(role)),
            "-Xmx64m",
            "-XX:MaxDirectMemorySize=" + DIRECT_BYTES_MAX,
            "-XX:ErrorFile=" + REPORT,
            "-cp",
            "%s:%s/lib/*".formatted(tests, home),
            Exhaust.class.getName(),
            resources)
        .directory(directory.toFile())
        .redirectErrorStream(true);
  }

  private static int exitOf(Process process) throws InterruptedException {
    try {
      assertTrue(process.waitFor(60, TimeUnit.SECONDS), "the JVM lingers");
      return process.exitValue();
    } finally {
      process.toHandle().destroyForcibly(); // Unlike the process' own method, it keeps the pipe.
    }
  }

  /** Exhausts each of the given resources inside a future, and prints the error's class. */
  static final class Exhaust {
    private Exhaust() {}

    public static void main(String[] args) throws Exception {
      StandardOutput.limitWaits();
      for (String resource : args[0].split(",", -1)) {
        switch (resource) {
          case "output" -> fill(new FileOutputStream(FileDescriptor.err).getChannel());
          case "report" -> fill(FileChannel.open(Path.of(REPORT), READ, WRITE));
          case "refusal" -> TidemarkServer.main(new String[] {"server", "--no-such-flag"});
          default -> {
            FutureTask<Object> task = new FutureTask<>(() -> exhaust(resource));
            task.run();
            System.out.println(task.exceptionNow().getClass().getSimpleName());
          }
        }
      }
    }

    /** Writes without end on another thread, and returns once that makes no more progress. */
    private static void fill(FileChannel channel) {
      AtomicLong writes = new AtomicLong();
      Thread.ofPlatform().daemon().start(() -> writeForever(channel, writes));
      long seen;
      do {
        seen = writes.get();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
      } while (seen == 0 || seen != writes.get());
    }

    private static void writeForever(FileChannel channel, AtomicLong writes) {
      try {
        while (true) {
          if (channel.write(ByteBuffer.allocate(4096)) > 0) {
            writes.incrementAndGet();
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static Object exhaust(String resource) {
      return switch (resource) {
        // No address space has room for this stack.
        case "thread" -> Thread.ofPlatform().stackSize(1L << 60).start(() -> {});
        case "peer-buffer" ->
            org.apache.ratis.thirdparty.io.netty.buffer.UnpooledByteBufAllocator.DEFAULT
                .directBuffer(2 * DIRECT_BYTES_MAX);
        case "heap" -> new byte[1 << 30];
        case "client-buffer" -> exhaustClientBuffers();
        case "text" -> "ab".repeat(Integer.MAX_VALUE);
        default -> throw new IllegalArgumentException(resource);
      };
    }

    private static ByteBuf exhaustClientBuffers() {
      int most = DIRECT_BYTES_MAX / 4 * 3;
      UnpooledByteBufAllocator.DEFAULT.directBuffer(most);
      // The JVM's own direct memory is still free.
      return UnpooledByteBufAllocator.DEFAULT.directBuffer(
          ByteBuffer.allocateDirect(most).capacity());
    }
  }
}
