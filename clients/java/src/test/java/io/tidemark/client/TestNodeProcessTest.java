package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that can't be found or don't start. TidemarkTestIT has a real one. */
final class TestNodeProcessTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path home;

  @Test
  void theSettingPrecedesTheVariableWhichPrecedesThePath() throws IOException {
    Path launcher = launcher("");
    String good = home.toString();
    String bad = home.resolve("missing").toString();

    assertEquals(launcher, TestNodeProcess.findLauncher(good, Map.of("TIDEMARK_HOME", bad)));
    assertEquals(launcher, TestNodeProcess.findLauncher("", Map.of("TIDEMARK_HOME", good)));
    assertEquals(launcher, TestNodeProcess.findLauncher("", Map.of("PATH", bad + ":" + good)));
    assertFails(
        "TIDEMARK_HOME is " + bad,
        () -> TestNodeProcess.findLauncher("", Map.of("TIDEMARK_HOME", bad, "PATH", good)));
    assertFails("put it on the PATH", () -> TestNodeProcess.findLauncher("", Map.of("PATH", bad)));
  }

  @Test
  void aNodeThatExitsIsReportedWithItsStandardError() throws IOException {
    Path launcher = launcher("echo 'ids.yaml:4: no such kind' >&2; exit 3");

    assertFails(
        "exited with code 3; the node wrote:\nids.yaml:4: no such kind",
        () -> TestNodeProcess.start(launcher, null, PATIENCE));
  }

  @Test
  void anotherProgramsOutputIsReported() throws IOException {
    Path launcher = launcher("echo hello");

    assertFails("printed no addresses", () -> TestNodeProcess.start(launcher, null, PATIENCE));
  }

  @Test
  void aNodeThatHangsIsStopped() throws IOException {
    Path launcher = launcher("read -r never");

    assertFails("did not serve", () -> TestNodeProcess.start(launcher, null, Duration.ZERO));

    assertTrue(
        ProcessHandle.current()
            .children()
            .noneMatch(child -> child.info().commandLine().orElse("").contains(home.toString())));
  }

  private Path launcher(String script) throws IOException {
    Path file = Files.writeString(home.resolve("tidemark"), "#!/bin/sh\n" + script + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private static void assertFails(String expected, Executable call) {
    String message = assertThrows(IllegalStateException.class, call).getMessage();
    assertTrue(message.contains(expected), message);
  }
}
