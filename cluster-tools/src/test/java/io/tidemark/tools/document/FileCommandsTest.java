package io.tidemark.tools.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that read a file. */
final class FileCommandsTest {

  private static final String RESULT =
      """
      {"imported":1,"documents":[{"id":"7","line":"","value":"7"}],
      "lines":[{"line":"","step":"1","from":"1","to":"8","next_id":"8"}],"warnings":[]}
      """;

  @AutoClose
  private final FakeNode node = FakeNode.answering(200, RESULT).first("{\"kind\":\"sequence\"}");

  @TempDir private Path directory;

  private CommandRun run(String command, String text, String... options) throws IOException {
    Path file = Files.writeString(directory.resolve("Jo's books.csv"), text);
    return CommandRun.run(
        Stream.concat(
                Stream.of(
                    "documents", command, "sales", file.toString(), "--endpoints", node.url()),
                Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void aDryRunShowsTheRowsAsTheyWereRead() throws Exception {
    CommandRun run = run("import", "id,ref,date\n7,a,13.2.2025", "--dry-run");

    assertTrue(
        run.err()
            .replaceAll(" +", " ")
            .contains(
"""
1 of 1 documents, as they were read:
 ROW ID REF DATE
 2 7 a 2025-02-13
dates in the file: 2025-02-13 to 2025-02-13
cancelled in the file: 0
"""),
        run::err);
  }

  @Test
  void anImportOutlastsAnOutageAndPrintsTheNextId() throws Exception {
    node.first(RESULT).first(503, "{}");
    CommandRun run = run("import", "id,ref\n7,a");

    assertEquals("imported 1, unchanged 0\nthe next ID is 8\n", run.out(), run::toString);
    assertTrue(run.err().contains("processed 1 of 1 rows"), run::err);
  }

  @Test
  void anInterruptedImportSaysHowFarItGot() throws Exception {
    node.first(RESULT).first(507, "{\"outcome\":\"refused\"}");
    CommandRun run = run("import", "id,ref\n7,a");

    assertEquals(1, run.exit());
    assertTrue(run.err().contains("stopped after 0 of 1 rows"), run::err);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "reworded|\"foreign_id\"|foreign_id",
        "reworded|\"needs_update\"|needs_update",
        "does not fit the template|\"of_a_later_release\"|invalid_row",
        "can mean A-2 with a suffix|null|invalid_row"
      })
  void theCodeOfARefusedRowCountsAndNotItsWording(String detail, String code, String expected)
      throws Exception {
    node.first(
        422,
        "{\"errors\":[{\"field\":\"documents[0].id\",\"detail\":\"%s\",\"code\":%s}]}"
            .formatted(detail, code));
    CommandRun run = run("import", "id,ref\n7,a", "-o", "json");

    assertTrue(run.out().contains("\"code\":\"" + expected), run::toString);
  }

  @Test
  void aRefusalEndsWithACommandThatLeavesItsQuestionsOpen() throws Exception {
    CommandRun run = run("import", "No,Status\n7,On $hold", "--dry-run");

    assertEquals(1, run.exit());
    assertEquals(
        "  tidemark documents import sales '%s/Jo'\\''s books.csv' --endpoints %s --dry-run --state 'On $hold=ANSWER' --column ref=ANSWER"
            .formatted(directory, node.url()),
        run.err().lines().toList().getLast());
  }

  @ParameterizedTest
  @CsvSource({"import", "reconcile"})
  void aFileWithTwoColumnsOfNumbersIsAskedOnlyForItsIds(String command) throws Exception {
    CommandRun run = run(command, "Order ID;Invoice ID\n11;7");

    assertEquals(1, run.exit());
    assertTrue(
        run.err().contains("choose --column 'id=Invoice ID' or --column 'id=Order ID'\n"),
        run::err);
    assertTrue(run.err().endsWith(node.url() + " --column id=ANSWER\n"), run::err);
  }

  @Test
  void anImportWarnsOfOneNumberForTwoCustomers() throws Exception {
    CommandRun run = run("import", "id,Customer\n7,Ash\n7,Oak", "--allow-missing-refs");

    assertTrue(run.err().contains("customers or totals: 7 in rows 2 and 3"), run::err);
  }

  @Test
  void aReconciliationOfNothingFails() throws Exception {
    node.first("{\"documents\":[]}");
    CommandRun run = run("reconcile", "id,date\n7,2025-03-14", "--to", "2024-03-31", "-o", "json");

    assertEquals(1, run.exit());
    assertTrue(run.out().contains("nothing_compared"), run::toString);
  }

  @Test
  void aReconciliationReadsAllPagesAndFailsIfAnythingDiffers() throws Exception {
    node.first("{\"documents\":[{\"id\":\"1\",\"state\":\"issued\"}],\"next_page_token\":\"p\"}")
        .first("{\"documents\":[{\"id\":\"2\",\"state\":\"issued\"}]}");
    CommandRun run = run("reconcile", "No,Status\n3,paid\n2,void");

    assertEquals(1, run.exit());
    assertEquals(
        """
        only here     1  issued
        only in file  3  row 2, issued
        differing     2  row 3, state is 'issued' here and 'cancelled' in the file
        matching 0, only here 1, only in file 1, differing 1
        """,
        run.out());
  }
}
