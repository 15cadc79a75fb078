package io.tidemark.tools;

import static io.tidemark.tools.Repository.CODE_BLOCK;
import static io.tidemark.tools.Repository.ROOT;
import static io.tidemark.tools.Repository.SOURCE_BYTES_MAX;
import static io.tidemark.tools.Repository.files;
import static io.tidemark.tools.Repository.isMarkdown;
import static io.tidemark.tools.Repository.matches;
import static io.tidemark.tools.Repository.pages;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the links in all Markdown files, and references to the manual. */
final class ManualTest {
  private static final Path DOCS = ROOT.resolve("docs");

  private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
  private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern PAGE_PATH =
      Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md(?:#[\\w-]+)?");

  @Test
  void relativeLinksAndAnchorsResolve() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages(ROOT)) {
      brokenLinks(page).forEach(link -> broken.add(ROOT.relativize(page) + ": " + link));
    }
    assertEquals("", String.join("\n", broken));
  }

  @Test
  void pagesNamedInSourcesScriptsAndConfigurationExist() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path file : files(ROOT)) {
      if (Files.size(file) <= SOURCE_BYTES_MAX) {
        // Latin-1 decodes any bytes, so binary files need no special case.
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        for (String path :
            text.contains("docs/") ? matches(PAGE_PATH, 0, text) : List.<String>of()) {
          if (!resolves(ROOT.resolve("README.md"), path)) {
            broken.add(ROOT.relativize(file) + ": " + path);
          }
        }
      }
    }
    assertEquals("", String.join("\n", broken));
  }

  @Test
  void theIndexLinksToEveryPage() throws IOException {
    Path index = DOCS.resolve("README.md");
    List<String> links = matches(RELATIVE_LINK, 1, Files.readString(index));
    assertEquals(
        List.of(),
        pages(DOCS).stream()
            .filter(page -> !page.equals(index) && !page.getParent().endsWith("adr"))
            .map(page -> DOCS.relativize(page).toString())
            .filter(page -> !links.contains(page))
            .toList());
  }

  @Test
  void brokenLinksAreDetected(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("other.md"), "# A tenant's `ref`\n## Twice\n## Twice\n");
    Path page =
        Files.writeString(
            directory.resolve("page.md"),
            """
            # Top
            [a](#top) [b](other.md#a-tenants-ref) [c](other.md#twice-1) [d](https://example.com)
            [`e`](missing.md) [f](other.md#top) [g](#comment) `[h](code)`
            ```
            # comment
            ```
            """);
    assertEquals(List.of("missing.md", "other.md#top", "#comment"), brokenLinks(page));
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    String text = CODE_SPAN.matcher(withoutCodeBlocks(page)).replaceAll("");
    List<String> broken = new ArrayList<>();
    for (String link : matches(RELATIVE_LINK, 1, text)) {
      if (!resolves(page, link)) {
        broken.add(link);
      }
    }
    return broken;
  }

  private static boolean resolves(Path page, String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
    return Files.exists(target)
        && (parts.length == 1 || !isMarkdown(target) || anchors(target).contains(parts[1]));
  }

  /** Returns the anchors that GitHub generates for the headings of a page. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    for (String heading : matches(HEADING, 1, withoutCodeBlocks(page))) {
      String slug =
          heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
      String anchor = slug;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = slug + "-" + repeat;
      }
    }
    return anchors;
  }

  private static String withoutCodeBlocks(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }
}
