package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example in docs/guides/java-client.md and compiles the page's other snippets. */
final class JavaClientDocumentTest {
  private static final Path DOCUMENT = Path.of("..", "..", "docs", "guides", "java-client.md");
  private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  private static String program() throws IOException {
    List<String> blocks =
        BLOCK.matcher(Files.readString(DOCUMENT)).results().map(block -> block.group(1)).toList();
    Map<Boolean, String> snippets =
        blocks.stream()
            .skip(1)
            .collect(Collectors.partitioningBy(b -> b.startsWith("@Bean"), Collectors.joining()));
    return """
    import io.tidemark.client.*;
    import java.time.*;
    %s
    final class Others {
      static void compile(TidemarkClient client) {
        %s
      }

      // Stand-ins for Spring's and MyBatis-Plus' types, on which this module doesn't depend.
      @interface Bean {}
      interface IdentifierGenerator { Number nextId(Object entity); }
      %s
    }
    """
        .formatted(blocks.getFirst(), snippets.get(false), snippets.get(true));
  }

  @Test
  void theExampleRuns(@TempDir Path directory) throws Exception {
    Path source = Files.writeString(directory.resolve("Shop.java"), program());
    Path classes =
        Path.of(TidemarkClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FakeNode node = new FakeNode(new FakeCluster())) {
      Process process =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-cp",
                  classes.toString(),
                  source.toString(),
                  node.url())
              .redirectErrorStream(true)
              .start();
      String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertEquals(0, process.waitFor(), printed);
      assertEquals(
          3,
          printed.lines().filter(line -> line.matches("order \\d+ has invoice \\d+")).count(),
          printed);
    }
  }
}
