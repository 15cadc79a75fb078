package io.tidemark.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.json.ApiJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

/**
 * A real node, and an operator who follows its advice with the CLI. Remembers what was followed.
 */
final class AdvisedNode implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Pattern API_KEY = Pattern.compile("tmk_\\w{60,}");

  private final int ports = FreePorts.row(3);
  private final List<Followed> followed = new ArrayList<>();
  private final TestProcess server;
  private final Path keyFile;

  private record Followed(String text, String command) {}

  /** Starts a node that has an archive location, but doesn't use it. */
  AdvisedNode(Path directory) throws IOException {
    keyFile = directory.resolve("root.key");
    List<String> command =
        TestProcess.java(
            Tidemark.class,
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
    command.addAll(
        List.of(
            "server",
            "--name=n1",
            "--data-dir=" + directory.resolve("n1"),
            "--http=" + address(0),
            "--redis=" + address(1),
            "--raft=" + address(2),
            "--peers=n1=" + address(2),
            "--archive=" + Files.createDirectory(directory.resolve("archive")).toUri()));
    server = TestProcess.start(directory, Map.of(), command);
  }

  private String address(int offset) {
    return "127.0.0.1:" + (ports + offset);
  }

  String endpoint() {
    return "http://" + address(0);
  }

  void awaitServing() {
    Awaitility.await("the node serves").atMost(PATIENCE).until(() -> run("generate").exit() == 0);
  }

  /** Sends the key that a command has printed with all further commands. */
  void useKeyFrom(CommandRun run) throws IOException {
    Files.writeString(keyFile, keyFrom(run));
  }

  static String keyFrom(CommandRun run) {
    return Repository.matches(API_KEY, 0, run.out() + run.err()).getFirst();
  }

  CommandRun run(String line) {
    return run(keyFile, line);
  }

  /** Runs a command with the key in a file, if that exists. */
  CommandRun run(Path key, String line) {
    List<String> words = new ArrayList<>(ShellLine.words(line));
    words.add("--endpoints=" + endpoint());
    if (Files.exists(key)) {
      words.add("--api-key-file=" + key);
    }
    return CommandRun.run(words.toArray(String[]::new));
  }

  CommandRun ok(String line) {
    CommandRun run = run(line);
    assertEquals(0, run.exit(), () -> line + ": " + run);
    return run;
  }

  /** Returns the error of a command that must fail, without the command's name before it. */
  String error(String line) {
    CommandRun run = run(line);
    assertNotEquals(0, run.exit(), () -> line + ": " + run);
    return run.err().replaceFirst("(?m)^tidemark[a-z -]*: ", "");
  }

  JsonNode json(String line) {
    return ApiJson.MAPPER.readTree(run(line + " -o json").out());
  }

  /** Returns the first line of the reply to a Redis command. */
  String redis(String key, String command) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports + 1)) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket.getOutputStream().write("AUTH %s\r\n%s\r\n".formatted(key, command).getBytes(UTF_8));
      var replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      assertEquals("+OK", replies.readLine());
      return replies.readLine();
    }
  }

  /** Waits until the findings that are not ok meet a condition, and returns them. */
  List<JsonNode> awaitFindings(Predicate<List<JsonNode>> condition) {
    return Awaitility.await("findings")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(250))
        .until(
            () ->
                json("cluster findings")
                    .path("findings")
                    .valueStream()
                    .filter(finding -> !finding.path("severity").asString().equals("ok"))
                    .toList(),
            condition);
  }

  /**
   * Runs the first command that a text advises, which must succeed.
   *
   * @param edits pairs of a placeholder and what the reader fills in
   */
  CommandRun follow(String text, String... edits) {
    List<String> commands = SourceAdvice.commandsIn(text);
    assertFalse(commands.isEmpty(), () -> "no command in: " + text);
    return follow(text, commands.getFirst(), edits);
  }

  /** Runs a finding's command, as {@link #follow(String, String...)} does. */
  CommandRun follow(JsonNode finding, String... edits) {
    return follow(finding.path("advice").asString(), finding.path("command").asString(), edits);
  }

  /** Returns the output of a finding's command, which may exit with the cluster's health. */
  String outputOf(JsonNode finding) {
    String command = finding.path("command").asString();
    followed.add(new Followed(finding.path("advice").asString(), command));
    return run(command.substring("tidemark ".length())).out();
  }

  private CommandRun follow(String text, String command, String[] edits) {
    String line = command;
    for (int i = 0; i < edits.length; i += 2) {
      assertTrue(line.contains(edits[i]), edits[i] + " is not in: " + command);
      line = line.replace(edits[i], edits[i + 1]);
    }
    followed.add(new Followed(text, command));
    return ok(line.substring("tidemark ".length()));
  }

  /** Checks that a command fails, and succeeds once its error's advice has been followed. */
  void followError(String line, String... edits) {
    follow(error(line), edits);
    ok(line);
  }

  boolean hasFollowed(SourceAdvice advice) {
    return followed.stream().anyMatch(each -> advice.isSourceOf(each.text(), each.command()));
  }

  @Override
  public void close() {
    server.kill();
    try {
      server.exitCode();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
