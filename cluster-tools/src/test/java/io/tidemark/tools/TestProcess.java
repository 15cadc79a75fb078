package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A JVM on the test class path, with its output in a file. Closing it kills the process. */
public final class TestProcess implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Process process;
  private final Path output;

  private TestProcess(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  public static TestProcess start(
      Path directory, Map<String, String> variables, Class<?> main, String... arguments)
      throws IOException {
    List<String> command = java(main);
    command.addAll(List.of(arguments));
    return start(directory, variables, command);
  }

  public static TestProcess start(
      Path directory, Map<String, String> variables, List<String> command) throws IOException {
    Path output = Files.createTempFile(directory, "output", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(variable -> variable.startsWith("TIDEMARK_"));
    builder.environment().put("XDG_STATE_HOME", directory.resolve("state-home").toString());
    builder.environment().putAll(variables);
    return new TestProcess(builder.start(), output);
  }

  /** Returns the command line that runs a class from the test class path. */
  public static List<String> java(Class<?> main, String... flags) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of(flags));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    return command;
  }

  public String output() {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void awaitSaid(String text) {
    Awaitility.await(text)
        .atMost(PATIENCE)
        .until(() -> output().contains(text) || !process.isAlive());
    assertTrue(output().contains(text), () -> "not '" + text + "' but " + output());
  }

  public void terminate() {
    process.toHandle().destroy();
  }

  /** Sends SIGHUP to the process and its descendants, as closing their terminal does. */
  public void hangUp() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("kill", "-HUP"));
    process.descendants().forEach(child -> command.add(Long.toString(child.pid())));
    command.add(Long.toString(process.pid()));
    new ProcessBuilder(command).start().waitFor();
  }

  public void kill() {
    process.toHandle().destroyForcibly();
  }

  public void closeStdin() throws IOException {
    process.getOutputStream().close();
  }

  public int exitCode() throws InterruptedException {
    assertTrue(
        process.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS), () -> "runs on: " + output());
    return process.exitValue();
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
