package io.tidemark.jepsen.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regressions}: repeats the tests that once found a bug. */
@Command(
    name = "regressions",
    mixinStandardHelpOptions = true,
    description = {
      "Repeat the tests that once found a bug, with their seeds.",
      "Exit code 0: all runs are valid; 1: a checker reports invalid or unknown."
    },
    footer = {"", "Example:", "  tidemark-jepsen regressions"})
public final class RegressionsCommand implements Callable<Integer> {

  @Option(
      names = "--list",
      paramLabel = "FILE",
      defaultValue = "${sys:tidemark.root}/jepsen-tests/regressions.txt",
      description = "File with one test per line, given as options of 'test'.")
  private Path list = Path.of("");

  @Override
  public Integer call() throws IOException {
    List<String> failed = new ArrayList<>();
    for (String line : tests(Files.readAllLines(list))) {
      System.out.println("test " + line);
      if (new CommandLine(new TestCommand()).execute(line.split("\\s+", -1)) != 0) {
        failed.add(line);
      }
    }
    failed.forEach(line -> System.out.println("FAILED AGAIN: test " + line));
    return failed.isEmpty() ? 0 : 1;
  }

  /** Returns the lines that are neither empty nor comments. */
  static List<String> tests(List<String> lines) {
    return lines.stream()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }
}
