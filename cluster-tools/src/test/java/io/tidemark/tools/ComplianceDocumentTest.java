package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every claim in {@code docs/operations/compliance.md} cites an existing test. */
final class ComplianceDocumentTest {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Pattern TEST = Pattern.compile("`([A-Za-z]+(?:Test|IT))`");

  private static Set<String> tests() throws IOException {
    Set<String> tests = new TreeSet<>();
    for (String module :
        new String[] {
          "statemachine", "node", "http-api", "server", "cluster-tools", "integration-tests"
        }) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/test/java"))) {
        files.map(file -> file.getFileName().toString().replace(".java", "")).forEach(tests::add);
      }
    }
    return tests;
  }

  @Test
  void eachRowNamesTestsThatExist() throws IOException {
    String document = Files.readString(ROOT.resolve("docs/operations/compliance.md"));
    Set<String> named =
        TEST.matcher(document).results().map(found -> found.group(1)).collect(Collectors.toSet());
    named.removeAll(tests());
    assertEquals(Set.of(), named);
    for (String row : document.lines().filter(line -> line.matches("\\| \\d.*")).toList()) {
      assertTrue(TEST.matcher(row).find(), row);
    }
  }
}
