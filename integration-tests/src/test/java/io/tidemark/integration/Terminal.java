package io.tidemark.integration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** A shell that runs commands one after another, and keeps their variables and background jobs. */
final class Terminal implements AutoCloseable {
  private static final Pattern EXIT = Pattern.compile("\n\\[exit code (\\d+)]\n");

  private final Path log;
  private final Process shell;
  private final Writer input;
  private int commandStart;

  /** Starts a shell without the caller's {@code TIDEMARK_*} variables. */
  Terminal(Path directory, Map<String, String> variables) throws IOException {
    log = directory.resolve("terminal.log");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-o", "pipefail")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().keySet().removeIf(variable -> variable.startsWith("TIDEMARK_"));
    builder.environment().put("XDG_STATE_HOME", RealProcess.stateHome(log).toString());
    builder.environment().putAll(variables);
    shell = builder.start();
    input = shell.outputWriter(StandardCharsets.UTF_8);
  }

  /** Runs a command, and returns its exit code. */
  int run(String command) throws IOException {
    commandStart = screen().length();
    input.write("{ %s\n} </dev/null; printf '\\n[exit code %%d]\\n' $?\n".formatted(command));
    input.flush();
    Matcher exit =
        Awaitility.await(command)
            .atMost(RealCluster.PATIENCE)
            .pollInterval(Duration.ofMillis(20))
            .until(() -> EXIT.matcher(output()), Matcher::find);
    return Integer.parseInt(exit.group(1));
  }

  /** Returns what was printed since the last command began, also by background jobs. */
  String output() {
    return screen().substring(commandStart);
  }

  private String screen() {
    try {
      return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    shell.descendants().forEach(ProcessHandle::destroyForcibly);
    shell.destroyForcibly();
  }
}
