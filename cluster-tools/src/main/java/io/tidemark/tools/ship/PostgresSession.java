package io.tidemark.tools.ship;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Properties;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL connection that reconnects when the server is gone, even if it disappeared without
 * closing the socket. The connection is validated with a short timeout before each transaction.
 * Within a transaction the timeout is long, because a statement may be slow.
 */
final class PostgresSession implements AutoCloseable {

  private static final String SCHEMA = "postgresql.sql";
  private static final String HAS_SCHEMA = "select to_regclass('tidemark.shipped') is not null";
  private static final String HAS_SCOPE =
      "select exists (select from pg_attribute where attrelid = 'tidemark.shipped'::regclass"
          + " and attname = 'scope')";

  /** Upgrades a schema created by an older version. */
  private static final String ADD_SCOPE =
      "alter table tidemark.shipped add column if not exists scope text not null default ''";

  private static final int VALIDATION_SECONDS_MAX = 10;
  private static final String LOGIN_SECONDS_MAX = "30";
  private static final String SILENCE_SECONDS_MAX = "300";

  /**
   * Timeouts that let the server drop a dead shipper, whose locks would otherwise stay for hours.
   * They are local to the transaction, because a pooler gives the session to other clients
   * afterwards.
   */
  private static final String BOUNDS =
      "set local lock_timeout = '1min'; set local idle_in_transaction_session_timeout = '1min';"
          + " set local tcp_keepalives_idle = 30; set local tcp_keepalives_interval = 10;"
          + " set local tcp_keepalives_count = 3";

  private final PostgresAddress address;
  private final Properties properties = new Properties();
  private @Nullable Connection open;

  /**
   * Creates a session without connecting.
   *
   * @param address its driver properties override the defaults set here
   */
  PostgresSession(PostgresAddress address) {
    this.address = address;
    properties.setProperty("loginTimeout", LOGIN_SECONDS_MAX);
    properties.setProperty("socketTimeout", SILENCE_SECONDS_MAX);
    properties.setProperty("tcpKeepAlive", "true");
    // Behind a pooler, each transaction may get another session: no named prepared statements.
    properties.setProperty("prepareThreshold", "0");
    // With this the driver sends its name at login, and not by a SET that lasts for the session.
    properties.setProperty("assumeMinServerVersion", "10");
    properties.putAll(address.properties());
  }

  /** The body of a transaction. */
  @FunctionalInterface
  interface Work<T> {
    T with(Connection connection) throws SQLException, IOException;
  }

  <T> T inTransaction(Work<T> work) throws IOException {
    boolean done = false;
    try {
      Connection connection = connection();
      try (Statement statement = connection.createStatement()) {
        statement.execute(BOUNDS);
      }
      T result = work.with(connection);
      connection.commit();
      done = true;
      return result;
    } catch (SQLException e) {
      throw explained(e);
    } finally {
      if (!done) {
        close(); // The server rolls back the open transaction.
      }
    }
  }

  private Connection connection() throws SQLException, IOException {
    Connection known = open;
    if (known != null) {
      if (known.isValid(VALIDATION_SECONDS_MAX)) {
        return known;
      }
      known.abort(Runnable::run);
    }
    Connection made = Libraries.connect(address.url(), properties);
    open = made;
    made.setAutoCommit(false);
    try (Statement statement = made.createStatement()) {
      statement.execute(BOUNDS);
      if (!holds(statement, HAS_SCHEMA)) {
        statement.execute(schema());
      }
      if (!holds(statement, HAS_SCOPE)) {
        statement.execute(ADD_SCOPE);
      }
    }
    made.commit();
    return made;
  }

  private static boolean holds(Statement statement, String query) throws SQLException {
    try (ResultSet found = statement.executeQuery(query)) {
      return found.next() && found.getBoolean(1);
    }
  }

  private static String schema() throws IOException {
    try (InputStream in = PostgresSession.class.getResourceAsStream(SCHEMA)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Adds the server's address and the kind of failure, which the driver's messages omit. */
  private IOException explained(SQLException thrown) {
    Throwable cause = thrown;
    while (cause.getCause() != null && !(cause instanceof IOException)) {
      cause = cause.getCause();
    }
    String detail =
        switch (cause) {
          case SocketTimeoutException _ -> " doesn't answer";
          case SSLException _ ->
              ": the TLS handshake failed; is sslrootcert its CA? " + cause.getMessage();
          case IOException _ -> " can't be reached: " + cause;
          default -> ": " + thrown.getMessage();
        };
    return new IOException("PostgreSQL at " + address.servers() + detail, thrown);
  }

  @Override
  public void close() throws IOException {
    Connection known = open;
    open = null;
    if (known != null) {
      try {
        known.close();
      } catch (SQLException e) {
        throw explained(e);
      }
    }
  }
}
