package io.tidemark.jepsen.spec;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tlc2.TLC;

/**
 * Runs TLC, the TLA+ model checker, with bounded heap and time. It needs a separate process because
 * it exits the JVM and keeps the state of a run in static fields.
 *
 * @param specifications the directory of the modules
 * @param work the directory in which each run gets a subdirectory
 */
record Tlc(Path specifications, Path work) {

  private static final int HEAP_MEGABYTES_MAX = 768;
  private static final long RUN_SECONDS_MAX = 600;

  /**
   * Checks a module.
   *
   * @param run the name of the run and of its output files
   * @param configuration the text of TLC's configuration file
   */
  ModelVerdict check(String run, String module, String configuration)
      throws IOException, InterruptedException {
    Path directory = Files.createDirectories(work.resolve(run));
    Path model = Files.writeString(directory.resolve(module + ".cfg"), configuration);
    Path output = directory.resolve("output.txt");
    Process process =
        new ProcessBuilder(command(directory, module, model))
            .directory(specifications.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      if (!process.waitFor(RUN_SECONDS_MAX, TimeUnit.SECONDS)) {
        throw new IllegalStateException(
            "TLC took longer than %d s for %s; what it printed is in %s"
                .formatted(RUN_SECONDS_MAX, run, output));
      }
    } finally {
      process.destroyForcibly();
    }
    return ModelVerdict.of(process.exitValue(), Files.readString(output), output);
  }

  /**
   * Returns a checksum of what decides whether a check passes, including TLC itself. It is the same
   * on every machine.
   *
   * @param expectation describes the verdict that the caller accepts
   */
  String checksum(String module, String configuration, String expectation) throws IOException {
    Map<String, String> modules = new TreeMap<>();
    addWithDependencies(module, modules);
    String checker = sha256(Files.readAllBytes(archive().toPath()));
    String inputs =
        String.join("\0", checker, module, modules.toString(), configuration, expectation);
    return sha256(inputs.replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Any mention of a module counts, which needs no parser and can't miss a dependency. */
  private void addWithDependencies(String module, Map<String, String> texts) throws IOException {
    String text = Files.readString(specifications.resolve(module + ".tla"));
    texts.put(module, text);
    Set<String> words = Set.copyOf(List.of(text.split("\\W+", -1)));
    for (String other : modules()) {
      if (words.contains(other) && !texts.containsKey(other)) {
        addWithDependencies(other, texts);
      }
    }
  }

  /** Returns the names of all modules. */
  List<String> modules() throws IOException {
    try (Stream<Path> files = Files.list(specifications)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(".tla"))
          .map(name -> name.substring(0, name.length() - ".tla".length()))
          .toList();
    }
  }

  private static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private List<String> command(Path directory, String module, Path model) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx%dm".formatted(HEAP_MEGABYTES_MAX),
        "-XX:+UseParallelGC",
        // Most runs are short, so start-up time matters more than peak performance.
        "-XX:TieredStopAtLevel=1",
        "-XX:+AutoCreateSharedArchive",
        "-XX:SharedArchiveFile=" + work.resolve("tlc.jsa"),
        "-Djava.io.tmpdir=" + directory,
        "-cp",
        archive().toString(),
        TLC.class.getName(),
        "-workers",
        "auto",
        "-metadir",
        directory.resolve("states").toString(),
        "-config",
        model.toString(),
        module + ".tla");
  }

  private static File archive() {
    try {
      return new File(TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the archive of TLC has no path", e);
    }
  }
}
