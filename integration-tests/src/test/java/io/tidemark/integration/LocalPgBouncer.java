package io.tidemark.integration;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** A PgBouncer in transaction mode whose clients all share one session of a local PostgreSQL. */
final class LocalPgBouncer implements AutoCloseable {

  private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

  private final int port = FreePorts.row(1);
  private final Process server;

  /** Skips the test where there is none, except in CI. */
  LocalPgBouncer(LocalPostgres database, Path folder) throws IOException {
    assumeTrue(Files.isExecutable(PROGRAM) || System.getenv("CI") != null, "install pgbouncer");
    Path settings =
        Files.writeString(
            folder.resolve("pgbouncer.ini"),
            """
            [databases]
            postgres = host=127.0.0.1 port=%d user=postgres
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            default_pool_size = 1
            """
                .formatted(database.port(), port));
    List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), settings.toString()));
    if (System.getProperty("user.name").equals("root")) {
      command.addAll(1, List.of("-u", "postgres")); // It refuses to run as root.
    }
    server =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("pgbouncer.log").toFile())
            .start();
    Awaitility.await()
        .atMost(RealCluster.PATIENCE)
        .ignoreExceptions()
        .until(() -> value("select 1").equals("1"));
  }

  int port() {
    return port;
  }

  /** The result of a query, as another client of the pool sees it. */
  String value(String query) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:%d/postgres?prepareThreshold=0".formatted(port),
                "postgres",
                "");
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(query)) {
      found.next();
      return found.getString(1);
    }
  }

  @Override
  public void close() {
    server.destroyForcibly().onExit().join();
  }
}
