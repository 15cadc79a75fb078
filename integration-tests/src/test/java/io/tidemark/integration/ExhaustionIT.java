package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs code that swallows an OutOfMemoryError, with the JVM options of a member or an issuer. */
final class ExhaustionIT {
  private static final int ABORTED = 134;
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

  private Finished run(String role, String... resources) throws Exception {
    Path home = RealProcess.launcher().resolveSibling("");
    Path tests = Path.of(Exhaust.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                "sh",
                "-c",
                "ulimit -c 0 && exec \"$0\" \"$@\"",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + home.resolve("conf/jvm.options"),
                "@" + home.resolve("conf/jvm-%s.options".formatted(role)),
                "-XX:MaxDirectMemorySize=" + DIRECT_BYTES_MAX,
                "-cp",
                "%s:%s/lib/*".formatted(tests, home),
                Exhaust.class.getName(),
                String.join(",", resources))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertTrue(process.waitFor(60, TimeUnit.SECONDS), "the JVM lingers");
      return new Finished(process.exitValue(), Files.readString(output));
    } finally {
      process.destroyForcibly();
    }
  }

  /** Exhausts each of the given resources inside a future, and prints the error's class. */
  static final class Exhaust {
    private Exhaust() {}

    public static void main(String[] args) {
      for (String resource : args[0].split(",", -1)) {
        FutureTask<Object> task = new FutureTask<>(() -> exhaust(resource));
        task.run();
        System.out.println(task.exceptionNow().getClass().getSimpleName());
      }
    }

    private static Object exhaust(String resource) {
      return switch (resource) {
        // No address space has room for this stack.
        case "thread" -> Thread.ofPlatform().stackSize(1L << 60).start(() -> {});
        case "peer-buffer" ->
            org.apache.ratis.thirdparty.io.netty.buffer.UnpooledByteBufAllocator.DEFAULT
                .directBuffer(2 * DIRECT_BYTES_MAX);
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
