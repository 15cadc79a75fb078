package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.PrefetchedIds;
import io.tidemark.client.TidemarkClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows docs/guides/postgresql-sequences.md. */
@ExtendWith(ClusterLogs.class)
@Tag("slow")
final class SequenceMoveIT {
  private static final Path DOCUMENT = Path.of("..", "docs", "guides", "postgresql-sequences.md");
  private static final Pattern SQL = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL);
  private static final Pattern PUT =
      Pattern.compile("curl -X PUT localhost:8080/v1/namespaces/(\\w+) -d '(.*)'");

  private static final int ROWS = 5;

  @AutoClose private final RealCluster cluster = RealCluster.of(1);

  private static long insert(LocalPostgres database, String id) throws SQLException {
    return database.number("insert into purchase values (%s) returning id".formatted(id));
  }

  @Test
  void numberingContinuesWithoutADuplicateOrAGap() throws Exception {
    try (LocalPostgres database = LocalPostgres.started()) {
      cluster.startAll();
      String guide = Files.readString(DOCUMENT);
      List<String> statements = SQL.matcher(guide).results().map(sql -> sql.group(1)).toList();
      var put = PUT.matcher(guide);
      assertTrue(put.find());
      JsonNode rule = new JsonMapper().readTree(put.group(2));
      long free = rule.path("start").asLong();
      database.run(
          "create table purchase (id int primary key); create sequence purchase_seq start "
              + (free - ROWS));
      for (int i = 0; i < ROWS; i++) {
        insert(database, "nextval('purchase_seq')");
      }
      database.run("delete from purchase where id = " + (free - 1)); // Its number is not reused.

      assertEquals(free, database.number(statements.get(0)));
      database.run(statements.get(1));
      cluster.awaitAllReady();
      cluster.put(put.group(1), put.group(2));
      try (TidemarkClient client =
          TidemarkClient.of("http://127.0.0.1:" + cluster.node(0).httpPort())) {
        PrefetchedIds ids = client.ids(put.group(1));
        for (int i = 0; i < ROWS; i++) {
          assertEquals(free + i, insert(database, ids.next()));
        }
      }

      assertThrows(SQLException.class, () -> insert(database, "nextval('purchase_seq')"));
      assertEquals(2 * ROWS - 1, database.number("select count(*) from purchase"));
      long max = rule.path("max").asLong();
      assertEquals(max, insert(database, Long.toString(max)));
      assertThrows(SQLException.class, () -> insert(database, Long.toString(max + 1)));
    }
  }
}
