package io.tidemark.http.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.node.service.request.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class ReferenceTest {

  private static final Path ERRORS = Path.of("../docs/reference/errors.md");
  private static final Path NAMESPACES = Path.of("../docs/reference/namespaces.md");
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([a-z_]+)` \\| ([45][0-9]{2}) \\| .+ \\|$");
  private static final Pattern ROW_WITH_REMEDY =
      Pattern.compile("(?m)^\\| `([a-z_]+)` \\| [0-9]{3} \\|[^|\n]+\\| \\[?\\w[^|\n]+\\|$");

  @Test
  void theReferenceListsExactlyTheProblemsThatExist() throws IOException {
    Map<String, Integer> existing =
        Arrays.stream(Problem.Code.values())
            .collect(Collectors.toMap(Problem.Code::word, Problem.Code::status));
    Map<String, Integer> documented = new TreeMap<>();
    for (MatchResult row : ROW.matcher(Files.readString(ERRORS)).results().toList()) {
      boolean repeated = documented.put(row.group(1), Integer.valueOf(row.group(2))) != null;
      assertFalse(repeated, row.group(1) + " is listed twice");
    }
    assertEquals(new TreeMap<>(existing), documented);
  }

  @Test
  void everyProblemHasARemedy() throws IOException {
    List<String> withRemedy = codesWithRemedy(Files.readString(ERRORS));
    assertEquals(
        List.of(),
        Arrays.stream(Problem.Code.values())
            .map(Problem.Code::word)
            .filter(code -> !withRemedy.contains(code))
            .toList(),
        "fill in the column 'what to do'");
  }

  @Test
  void aMissingRemedyIsDetected() {
    assertEquals(
        List.of("complete"),
        codesWithRemedy(
            """
            | `absent` | 400 | a cause |
            | `blank` | 400 | a cause |   |
            | `complete` | 400 | a cause | Retry |
            """));
  }

  private static List<String> codesWithRemedy(String page) {
    return ROW_WITH_REMEDY.matcher(page).results().map(row -> row.group(1)).toList();
  }

  @Test
  void theReferenceStatesTheDefaultRangeSizes() throws IOException {
    String sizes =
        "`range_size_min`, `range_size_max` | `\"%d\"`, `\"%d\"` |"
            .formatted(
                SequenceRule.DEFAULT.rangeSize().min(), SequenceRule.DEFAULT.rangeSize().max());
    assertTrue(Files.readString(NAMESPACES).contains(sizes), sizes);
  }
}
