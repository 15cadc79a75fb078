package io.tidemark.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of this checkout, for the tests of the manual. */
final class Repository {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  static final long SOURCE_BYTES_MAX = 1 << 20;
  private static final Set<String> SKIPPED_DIRECTORIES = Set.of("target", "node_modules");
  static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");

  private Repository() {}

  static List<String> matches(Pattern pattern, int group, String text) {
    return pattern.matcher(text).results().map(match -> match.group(group)).toList();
  }

  static boolean isMarkdown(Path file) {
    return file.toString().endsWith(".md");
  }

  static List<Path> pages(Path directory) throws IOException {
    return files(directory).stream().filter(Repository::isMarkdown).toList();
  }

  /** Lists files recursively, skipping build output and hidden directories other than CI's. */
  static List<Path> files(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.sorted().toList()) {
        String name = entry.getFileName().toString();
        boolean hidden = name.startsWith(".") && !name.equals(".ci");
        if (Files.isRegularFile(entry)) {
          files.add(entry);
        } else if (Files.isDirectory(entry) && !hidden && !SKIPPED_DIRECTORIES.contains(name)) {
          files.addAll(files(entry));
        }
      }
    }
    return files;
  }
}
