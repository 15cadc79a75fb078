import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Checks or applies google-java-format over all Java sources of the repository. */
final class FormatSources {
  private static final ToolProvider FORMATTER =
      ToolProvider.findFirst("google-java-format").orElseThrow();

  private FormatSources() {}

  public static void main(String[] args) throws IOException {
    if (args.length != 2 || !(args[0].equals("check") || args[0].equals("apply"))) {
      System.err.println("usage: FormatSources check|apply ROOT");
      System.exit(2);
    }
    boolean check = args[0].equals("check");
    List<String> sources = sourcesUnder(Path.of(args[1]).normalize());
    int exit = check ? check(sources) : format(sources, "--replace");
    if (exit != 0 && check) {
      System.err.println(
          "The files above are not formatted. To format them: mvn -q -pl packaging validate"
              + " -Dformat=apply");
    }
    System.exit(exit);
  }

  /**
   * Leaves a core to the compiler, which runs at the same time. Given many files at once, the
   * formatter would start 20 threads.
   */
  private static int check(List<String> sources) {
    int threads = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
    return sources.stream()
        .gather(
            Gatherers.mapConcurrent(
                threads, source -> format(List.of(source), "--dry-run", "--set-exit-if-changed")))
        .reduce(0, Math::max);
  }

  private static int format(List<String> sources, String... options) {
    String[] arguments = Stream.concat(Stream.of(options), sources.stream()).toArray(String[]::new);
    return FORMATTER.run(System.out, System.err, arguments);
  }

  private static List<String> sourcesUnder(Path root) throws IOException {
    List<String> sources = new ArrayList<>();
    for (Path parent : List.of(root, root.resolve("clients"))) {
      try (Stream<Path> modules = Files.list(parent)) {
        for (Path module : modules.sorted().toList()) {
          collect(module.resolve("src"), sources);
        }
      }
    }
    collect(root.resolve("packaging"), sources);
    return sources;
  }

  private static void collect(Path directory, List<String> sources) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      files
          .map(Path::toString)
          .filter(name -> name.endsWith(".java"))
          .sorted()
          .forEach(sources::add);
    }
  }
}
