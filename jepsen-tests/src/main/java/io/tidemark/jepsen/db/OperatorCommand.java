package io.tidemark.jepsen.db;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The command line, as an operator uses it during a run. */
public final class OperatorCommand {
  private static final long SECONDS_MAX = 150;

  private final String what;
  private final Process process;
  private final Path output;

  private OperatorCommand(String what, Process process, Path output) {
    this.what = what;
    this.process = process;
    this.output = output;
  }

  /** Starts a command against the running nodes. */
  public static OperatorCommand start(Db db, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--endpoints");
    all.add(
        db.nodes().stream()
            .filter(Node::isAlive)
            .map(node -> "http://" + node.httpAddress())
            .collect(Collectors.joining(",")));
    return offline(db, all.toArray(new String[0]));
  }

  /** Starts a command that contacts no node. */
  public static OperatorCommand offline(Db db, String... arguments) {
    List<String> words = new ArrayList<>(db.command());
    words.addAll(List.of(arguments));
    try {
      Path output = Files.createTempFile("tidemark-", ".out");
      ProcessBuilder builder =
          new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(output.toFile());
      builder.environment().put("TIDEMARK_API_KEY", db.apiKey());
      Bucket.setCredentials(builder.environment());
      Process process = builder.start();
      return new OperatorCommand(String.join(" ", arguments), process, output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Waits for the command to exit.
   *
   * @throws IllegalStateException with the command's output, if it fails
   */
  public void requireSuccess() {
    String printed = awaitOutput();
    if (process.exitValue() != 0) {
      throw failure(printed);
    }
  }

  /**
   * Waits for the command to exit. Returns false if it succeeds.
   *
   * @throws IllegalStateException if it fails without mentioning the reason
   */
  public boolean isRefused(String reason) {
    String printed = awaitOutput();
    if (process.exitValue() != 0 && !printed.contains(reason)) {
      throw failure(printed);
    }
    return process.exitValue() != 0;
  }

  /** Sends SIGKILL and waits for the command to exit. */
  public void kill() {
    process.destroyForcibly();
    awaitOutput();
  }

  private IllegalStateException failure(String printed) {
    return new IllegalStateException("tidemark %s failed: %s".formatted(what, printed));
  }

  private String awaitOutput() {
    try {
      boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
      String printed = Files.readString(output, StandardCharsets.UTF_8);
      Files.delete(output);
      if (!ended) {
        process.destroyForcibly();
        throw failure(printed);
      }
      return printed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
