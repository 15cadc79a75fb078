package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A usage error takes a few lines, and names the right form. */
final class UsageErrorsTest {
  private static final int LINES_MAX = 5;

  private static CommandRun run(String line) {
    return CommandRun.run(line.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          status                               | 'tidemark cluster status'?
          backup                               | 'tidemark snapshot save'?
          restore a                            | 'tidemark snapshot restore' or 'tidemark archive restore'?
          drain n1                             | 'tidemark node drain'?
          namespaces list                      | 'tidemark namespace'?
          namespace create orders              | 'tidemark namespace put'?
          namespace show orders                | 'tidemark namespace get'?
          namespace update orders              | 'tidemark namespace set'?
          namespace lsit                       | 'tidemark namespace list'?
          tx get order-1                       | 'tidemark tx show'?
          tx abort order-1                     | 'tidemark tx void'?
          key delete a                         | 'tidemark key revoke'?
          access disable                       | 'tidemark access off'?
          cluster limits update                | 'tidemark cluster limits set'?
          tx                                   | Commands: reserve, commit, void, cancel, show, list
          generate orders                      | --namespace NAME
          generate --namspace orders           | Did you mean --namespace?
          generate --api-key=a                 | Did you mean --api-key-file?
          namespace put orders --kind sequence | Give kind as an argument
          namespace set a --range-size-max=5   | Give range_size_max as an argument
          --endpoints a:1 cluster status       | Put --endpoints and all other options after the command
          cluster -o json status               | Put -o and all other options after the command
          key create                           | Usage: tidemark key create --role ROLE [OPTIONS]
          namespace put                        | Usage: tidemark namespace put NAME [FIELD...] [OPTIONS]
          server --data-dri a                  | Did you mean --data-dir?
          """)
  void aLikelyMistakeLeadsToTheRightForm(String line, String hint) {
    CommandRun refused = run(line);
    assertEquals(2, refused.exit(), refused::err);
    assertEquals("", refused.out());
    assertTrue(refused.err().contains(hint), refused::err);
    assertTrue(refused.err().lines().count() <= LINES_MAX, refused::err);
  }

  @Test
  void anErrorHasTheMistakeTheFormAndTheWayToTheHelp() {
    assertEquals(
        """
        Unknown option: '--force'
        Usage: tidemark namespace put NAME [FIELD...] [OPTIONS]
        Run 'tidemark namespace put --help' for details.
        """,
        run("namespace put orders --force").err());
  }

  @Test
  void anUnrelatedWordGetsNoSuggestion() {
    assertFalse(run("frobnicate").err().contains("Did you mean"));
  }

  @Test
  void aMonitoringCheckKeepsItsOwnExitCode() {
    assertEquals(3, run("check disk --nothing").exit());
    assertEquals(3, run("check nothing").exit());
    assertEquals(3, run("check").exit());
  }
}
