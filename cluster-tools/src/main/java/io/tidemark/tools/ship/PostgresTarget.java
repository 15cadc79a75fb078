package io.tidemark.tools.ship;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Writes events to PostgreSQL. The cursor is updated in the same transaction as the events, so only
 * one of two concurrent shippers can proceed.
 */
final class PostgresTarget implements Target {

  private static final int MONTH_LENGTH = "2026-12".length();
  private static final String INSERT =
      "insert into tidemark.events (id, time, tenant, principal, action, object, outcome,"
          + " request_id, line) values (?, ?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing";
  private static final String NEWEST =
      "select left(id, 37) || max(substr(id, 38)::bigint) from tidemark.events group by left(id,"
          + " 37)";

  private final PostgresSession session;
  private String scope = "";

  /** The row of {@code tidemark.shipped}. */
  private record Cursor(String last, String scope) {}

  PostgresTarget(PostgresAddress address) {
    this.session = new PostgresSession(address);
  }

  @Override
  public String last() throws IOException {
    Cursor cursor = session.inTransaction(connection -> shipped(connection, false));
    scope = cursor.scope();
    return cursor.last();
  }

  @Override
  public String scope() {
    return scope;
  }

  @Override
  public void recordScope(String cursor, String scope) throws IOException {
    move(cursor, List.of(), new Cursor(cursor, scope));
  }

  /** Rewinds the cursor. The primary key filters out events that are shipped a second time. */
  @Override
  public boolean rewind(String cursor, String scope) throws IOException {
    move(cursor, List.of(), new Cursor("", scope));
    return true;
  }

  @Override
  public Optional<List<String>> newestOfEachCluster() throws IOException {
    return session.inTransaction(connection -> {
      List<String> ids = new ArrayList<>();
      try (Statement statement = connection.createStatement();
          ResultSet found = statement.executeQuery(NEWEST)) {
        while (found.next()) {
          ids.add(found.getString(1));
        }
      }
      return Optional.of(ids);
    });
  }

  @Override
  public void put(String before, List<ShippedEvent> events, String last) throws IOException {
    move(before, events, new Cursor(last, scope));
  }

  private void move(String before, List<ShippedEvent> events, Cursor to) throws IOException {
    session.inTransaction(connection -> {
      if (!shipped(connection, true).equals(new Cursor(before, scope))) {
        throw new ConcurrentShipperException("another shipper writes to this database");
      }
      createMonths(connection, events);
      insert(connection, events);
      try (PreparedStatement moved =
          connection.prepareStatement("update tidemark.shipped set last = ?, scope = ?")) {
        moved.setString(1, to.last());
        moved.setString(2, to.scope());
        return moved.executeUpdate();
      }
    });
    scope = to.scope();
  }

  private static Cursor shipped(Connection connection, boolean locking) throws SQLException {
    String query = "select last, scope from tidemark.shipped" + (locking ? " for update" : "");
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(query)) {
      return found.next() ? new Cursor(found.getString(1), found.getString(2)) : new Cursor("", "");
    }
  }

  private static void createMonths(Connection connection, List<ShippedEvent> events)
      throws SQLException {
    TreeSet<YearMonth> months = new TreeSet<>();
    events.forEach(event -> months.add(YearMonth.parse(event.time().substring(0, MONTH_LENGTH))));
    try (Statement statement = connection.createStatement()) {
      for (YearMonth month : months) {
        statement.execute(
            "create table if not exists tidemark.events_%s partition of tidemark.events for values from ('%s-01T00:00:00Z') to ('%s-01T00:00:00Z')"
                .formatted(month.toString().replace('-', '_'), month, month.plusMonths(1)));
      }
    }
  }

  private static void insert(Connection connection, List<ShippedEvent> events) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
      for (ShippedEvent event : events) {
        insert.setString(1, event.id());
        insert.setObject(2, OffsetDateTime.parse(event.time()));
        int column = 3;
        for (String field :
            List.of("tenant", "principal", "action", "object", "outcome", "request_id")) {
          // PostgreSQL text can't contain NUL.
          insert.setString(column++, event.text(field).replace("\0", ""));
        }
        insert.setString(column, event.line());
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  @Override
  public void close() throws IOException {
    session.close();
  }
}
