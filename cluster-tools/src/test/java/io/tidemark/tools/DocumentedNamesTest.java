package io.tidemark.tools;

import static io.tidemark.tools.Repository.CODE_BLOCK;
import static io.tidemark.tools.Repository.ROOT;
import static io.tidemark.tools.Repository.matches;
import static io.tidemark.tools.Repository.pages;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks that the classes, methods, TLA+ names, paths and flags in all Markdown files exist. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DocumentedNamesTest {
  private static final Path SPEC = ROOT.resolve("jepsen-tests/spec");

  /** The types in these pages aren't Java's. */
  private static final List<Path> OTHER_LANGUAGES =
      Stream.of("python", "typescript", "go").map(ROOT.resolve("clients")::resolve).toList();

  private static final Pattern CODE_SPAN = Pattern.compile("`([^`\n]+)`");
  private static final Pattern JAVA_NAME =
      Pattern.compile("^@?(?:[a-z]+\\.)*([A-Z][a-z]\\w*(?:\\.\\w+)*)(?:\\(.*\\))?$");
  private static final Pattern TEST_NAME = Pattern.compile("-D(?:it\\.)?test='?([A-Z]\\w+)");
  private static final Pattern FLAG = Pattern.compile("(?<!\\S)--[a-z][a-z0-9-]*+(?<!-)");
  private static final Pattern PATH =
      Pattern.compile("^(?:\\$ )?(?:\\./)?([\\w.-]*\\w/[\\w./-]*|tidemark-jepsen)(?: |$)");
  private static final Pattern ACTION_ROW = Pattern.compile("(?m)^\\| (\\w+) \\| (`[^|]*)\\|");
  private static final Pattern DEFINITION = Pattern.compile("(?m)^(\\w+)(?:\\(.*\\))? *==");

  /** Placeholders, and names from products that aren't on the class path. */
  private static final Set<String> FOREIGN =
      Set.of(
          "NameOfTest",
          "NameOfIT",
          "DataJpaTest",
          "SpringBootTest",
          "GeneratedValue",
          "EventSource",
          "MultiDbClient",
          "IdType.ASSIGN_ID",
          "--key-id",
          "--no-hooks",
          "--stop-timeout");

  private final KnownNames known;
  private final List<Path> topLevel;

  DocumentedNamesTest() throws IOException {
    known = new KnownNames();
    try (Stream<Path> entries = Files.list(ROOT)) {
      topLevel = entries.toList();
    }
  }

  @Test
  void namesPathsAndFlagsExist() throws IOException {
    List<String> unknown = new ArrayList<>();
    for (Path page : pages(ROOT)) {
      boolean otherLanguage = OTHER_LANGUAGES.stream().anyMatch(page::startsWith);
      unknownNames(Files.readString(page)).stream()
          .filter(name -> !(otherLanguage && JAVA_NAME.matcher(name).matches()))
          .forEach(name -> unknown.add(ROOT.relativize(page) + ": " + name));
    }
    assertEquals("", String.join("\n", unknown));
  }

  @Test
  void actionsOfTheFormalModelExistInTheirModules() throws IOException {
    String page = Files.readString(SPEC.resolve("README.md"));
    assertTrue(ACTION_ROW.matcher(page).find(), "the table of actions is missing");
    assertEquals(List.of(), unknownActions(page));
  }

  @Test
  void wrongNamesAreDetected() throws IOException {
    assertEquals(
        List.of(
            "LineRulez",
            "LineRules.raise",
            "RaftServer.begin",
            "--wach",
            "packaging/gone",
            "build/release",
            "--fautls",
            "GoneTest"),
        unknownNames(
            """
            `LineRules.raiseMark` `RaftServer.start` `System.exit` `--join` `packaging/release`
            `LineRulez` `LineRules.raise` `RaftServer.begin()` `--wach` `packaging/gone`
            ```
            build/release
            ./tidemark-jepsen test --fautls mix
            mvn test -Dtest=GoneTest
            ```
            """));
    assertEquals(List.of("Windows: Reserve"), unknownActions("| Windows | `Ask`, `Reserve` | |"));
  }

  private List<String> unknownNames(String page) {
    List<String> unknown = new ArrayList<>();
    for (String span : matches(CODE_SPAN, 1, CODE_BLOCK.matcher(page).replaceAll(""))) {
      unknown.addAll(
          unknownAmong(
              span.startsWith("--") ? matches(FLAG, 0, span) : matches(JAVA_NAME, 1, span)));
      unknown.addAll(unknownInCommand(span));
    }
    for (String block : matches(CODE_BLOCK, 0, page)) {
      block.lines().forEach(line -> unknown.addAll(unknownInCommand(line.strip())));
    }
    return unknown;
  }

  /** Checks a path in the repository and the flags after it, or the test that Maven is to run. */
  private List<String> unknownInCommand(String line) {
    Matcher path = PATH.matcher(line);
    if (!path.find() || !isSourcePath(path.group(1))) {
      return unknownAmong(matches(TEST_NAME, 1, line));
    }
    return Files.exists(ROOT.resolve(path.group(1)))
        ? unknownAmong(matches(FLAG, 0, line))
        : List.of(path.group(1));
  }

  private List<String> unknownAmong(List<String> names) {
    return names.stream().filter(name -> !FOREIGN.contains(name) && !known.contains(name)).toList();
  }

  /**
   * Distinguishes paths in the checkout, even under a folder's former name, from those on a server.
   */
  private boolean isSourcePath(String path) {
    String[] parts = path.split("/", 2);
    boolean moved =
        parts.length == 2
            && !parts[1].isEmpty()
            && topLevel.stream().anyMatch(folder -> Files.isRegularFile(folder.resolve(parts[1])));
    return !path.matches("(.*/)?target(/.*)?")
        && (moved || topLevel.contains(ROOT.resolve(parts[0])));
  }

  private static List<String> unknownActions(String page) throws IOException {
    List<String> unknown = new ArrayList<>();
    Matcher row = ACTION_ROW.matcher(page);
    while (row.find()) {
      String module = row.group(1);
      List<String> defined =
          matches(DEFINITION, 1, Files.readString(SPEC.resolve(module + ".tla")));
      matches(CODE_SPAN, 1, row.group(2)).stream()
          .filter(action -> !defined.contains(action))
          .forEach(action -> unknown.add(module + ": " + action));
    }
    return unknown;
  }
}
