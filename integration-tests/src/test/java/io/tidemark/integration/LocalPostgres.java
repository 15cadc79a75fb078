package io.tidemark.integration;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A PostgreSQL of the machine's own packages, on loopback, which can be killed and started again.
 */
final class LocalPostgres implements AutoCloseable {

  private static final Path INSTALLED = Path.of("/usr/lib/postgresql");
  private static final String USER = "postgres";
  private static final long END_SECONDS_MAX = 30;

  private final Path programs;
  private final Path home;
  private final int port = FreePorts.row(1);
  private Process server;

  private LocalPostgres(Path programs) throws IOException, InterruptedException {
    this.programs = programs;
    this.home = Files.createTempDirectory("tidemark-postgres");
    if (isRoot()) {
      Files.setOwner(
          home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    }
    Process made =
        start("initdb", "-D", data(), "-A", "trust", "-U", USER, "--no-sync", "-E", "UTF8");
    if (made.waitFor() != 0) {
      throw new IOException("initdb failed: " + Files.readString(home.resolve("initdb.log")));
    }
    this.server = serve();
  }

  /** Skips the test where there is none, except in CI. */
  static LocalPostgres started() throws IOException, InterruptedException {
    List<Path> found = List.of();
    if (Files.isDirectory(INSTALLED)) {
      try (Stream<Path> versions = Files.list(INSTALLED)) {
        found =
            versions
                .map(version -> version.resolve("bin"))
                .filter(bin -> Files.isExecutable(bin.resolve("postgres")))
                .sorted(Comparator.naturalOrder())
                .toList();
      }
    }
    assumeTrue(!found.isEmpty() || System.getenv("CI") != null, "install postgresql");
    return new LocalPostgres(found.getLast());
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private String data() {
    return home.resolve("data").toString();
  }

  /** It refuses to run as root. */
  private Process start(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .directory(home.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve(program + ".log").toFile()))
        .start();
  }

  private Process serve() throws IOException {
    Process started =
        start(
            "postgres",
            "-D",
            data(),
            "-h",
            "127.0.0.1",
            "-p",
            Integer.toString(port),
            "-k",
            home.toString());
    Awaitility.await()
        .atMost(Duration.ofSeconds(END_SECONDS_MAX))
        .ignoreExceptions()
        .until(() -> number("select 1") == 1);
    return started;
  }

  /** As people write it. */
  String address() {
    return address(port);
  }

  /** The same, by another port that leads to it. */
  String address(int entrance) {
    return "postgresql://%s@127.0.0.1:%d/postgres".formatted(USER, entrance);
  }

  int port() {
    return port;
  }

  /** The one number that a query yields. */
  long number(String query) throws SQLException {
    try (Connection connection = connect(USER);
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(query)) {
      found.next();
      return found.getLong(1);
    }
  }

  /** Runs statements, such as those of a file. */
  void run(String statements) throws SQLException {
    try (Connection connection = connect(USER);
        Statement statement = connection.createStatement()) {
      statement.execute(statements);
    }
  }

  /** The line of every event that was shipped to it. */
  List<String> events() throws SQLException {
    return rows(USER, "select line from tidemark.events");
  }

  /** The first column of what a query yields for somebody. */
  List<String> rows(String user, String query) throws SQLException {
    try (Connection connection = connect(user);
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(query)) {
      List<String> rows = new ArrayList<>();
      while (found.next()) {
        rows.add(found.getString(1));
      }
      return rows;
    }
  }

  /** A session of the administrator's own. */
  Connection connect() throws SQLException {
    return connect(USER);
  }

  private Connection connect(String user) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:%d/postgres".formatted(port), user, "");
  }

  /** Ends it without a farewell, and starts it again on the same data. */
  void killAndStart() throws IOException, InterruptedException {
    end();
    server = serve();
  }

  private void end() throws IOException, InterruptedException {
    // Stopped, it starts no process that would outlive it and keep the next one from starting.
    new ProcessBuilder("kill", "-STOP", Long.toString(server.pid())).start().waitFor();
    List<ProcessHandle> all =
        Stream.concat(server.descendants(), Stream.of(server.toHandle())).toList();
    all.forEach(ProcessHandle::destroyForcibly);
    server.waitFor(END_SECONDS_MAX, TimeUnit.SECONDS);
    all.forEach(process -> process.onExit().join());
  }

  @Override
  public void close() {
    try {
      end();
      try (Stream<Path> files = Files.walk(home)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
