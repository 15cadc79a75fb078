package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher of the packaged distribution. */
@Tag("release")
final class LauncherIT {
  private static final int COMMAND_SECONDS_MAX = 60;
  private static final Path DISTRIBUTION = Path.of(System.getProperty("tidemark.distribution"));

  @TempDir Path directory;

  @Test
  void versionGoesToStandardOutputAndNothingElseDoes() throws Exception {
    Finished finished = run("version");

    assertEquals(0, finished.exit(), finished.err());
    assertTrue(
        finished.out().matches("tidemark \\S+\nbuild \\S+\njava 25\\S* \\(.+\\)\n"),
        finished.out());
    assertEquals("", finished.err());
  }

  @Test
  void anUnknownCommandIsAUsageErrorOnStandardError() throws Exception {
    Finished finished = run("vers");

    assertEquals(2, finished.exit());
    assertEquals("", finished.out());
    assertTrue(finished.err().contains("vers"), finished.err());
  }

  @Test
  void itRunsWithoutAHomeDirectory() throws Exception {
    Finished finished = run(DISTRIBUTION, environment -> environment.remove("HOME"), "version");

    assertEquals(0, finished.exit(), finished.err());
    assertEquals("", finished.err());
  }

  @Test
  void userJvmOptionsApplyOnlyToTheServer() throws Exception {
    Consumer<Map<String, String>> options =
        environment ->
            environment.put("TIDEMARK_JAVA_OPTS", "-XX:+UseParallelGC  -Xlog:gc+init:stderr");

    Finished server = run(DISTRIBUTION, options, "server", "--help");
    Finished version = run(DISTRIBUTION, options, "version");

    assertEquals(0, server.exit(), server.err());
    assertTrue(server.err().contains("Parallel"), server.err());
    assertEquals("", version.err());
  }

  @Test
  void aCopyWhoseFilesHaveNewDatesStartsFromTheCache() throws Exception {
    Path copy = copy(DISTRIBUTION, directory.resolve("a copy"));

    // This makes the JVM reject an incompatible cache, and print a note about the option.
    Finished finished =
        run(
            copy,
            environment -> environment.put("JDK_JAVA_OPTIONS", "-XX:AOTMode=on"),
            "server",
            "--help");

    assertEquals(0, finished.exit(), finished.err());
    assertEquals(1, finished.err().lines().count(), finished.err());
  }

  @Test
  void aCommandOfACopyStartsFromItsOwnCache() throws Exception {
    Path copy = copy(DISTRIBUTION, directory.resolve("a copy"));

    Finished finished = versionWith(copy, "-XX:AOTMode=on -XX:MaxRAM=128m -XX:+PrintFlagsFinal");

    assertEquals(0, finished.exit(), finished.err());
    assertTrue(finished.out().contains("a copy/client.aot"), finished.out());
  }

  @Test
  void aCommandIgnoresADamagedOrStaleCacheInSilence() throws Exception {
    Path copy = copy(DISTRIBUTION, directory.resolve("copy"));
    Finished usual = run("version");
    Files.delete(copy.resolve("client.aot"));
    Files.writeString(copy.resolve("client.aot"), "damaged");

    assertEquals(usual, run(copy, environment -> {}, "version"));

    changeAJar(copy);

    assertEquals(usual, run(copy, environment -> {}, "version"));
    assertFalse(versionWith(copy, "-XX:+PrintFlagsFinal").out().contains("client.aot"));
  }

  private Finished versionWith(Path distribution, String jvmOptions)
      throws IOException, InterruptedException {
    return run(
        distribution, environment -> environment.put("JDK_JAVA_OPTIONS", jvmOptions), "version");
  }

  /** The JVM would run such code on any CPU, even one that lacks its instructions. */
  @Test
  void machineCodeIsNeitherInTheCacheNorLoadedFromIt() throws Exception {
    String log = "-XX:AOTMode=on -Xlog:aot+codecache+init=info:stderr";

    Finished asked = serverWith(log + " -XX:+AOTAdapterCaching -XX:+AOTStubCaching");
    Finished usual = serverWith("-XX:+PrintFlagsFinal");

    assertTrue(asked.err().contains("AOT Code Cache is empty"), asked.err());
    assertEquals(
        2,
        usual
            .out()
            .lines()
            .filter(line -> line.matches(".* AOT(Adapter|Stub)Caching += false .*command line.*"))
            .count(),
        usual.out());
  }

  @Test
  void theCacheFitsTheInitialHeapOfASmallMachine() throws Exception {
    Finished finished = serverWith("-XX:AOTMode=on -XX:MaxRAM=256m");

    assertTrue(finished.out().contains("--data-dir"), finished.out() + finished.err());
  }

  private Finished serverWith(String jvmOptions) throws IOException, InterruptedException {
    return run(
        DISTRIBUTION,
        environment -> environment.put("TIDEMARK_JAVA_OPTS", jvmOptions),
        "server",
        "--help");
  }

  @Test
  void aStaleCacheIsKeptAndTheFixIsReported() throws Exception {
    Path copy = copy(DISTRIBUTION, directory.resolve("copy"));
    changeAJar(copy);

    Finished finished = run(copy, environment -> {}, "server", "--help");

    assertEquals(0, finished.exit(), finished.err());
    assertEquals(1, finished.err().lines().count(), finished.err());
    assertTrue(finished.err().contains(copy + "/tidemark aot-cache"), finished.err());
  }

  /** The cache records the original's paths, where there may be another version by now, or none. */
  @Test
  void aCopyLoadsTheS3ConnectorFromItsOwnJar() throws Exception {
    Path copy = copy(DISTRIBUTION, directory.resolve("copy")).toRealPath();
    run(copy, environment -> {}, "server", "--help"); // Restores the dates that the cache needs.
    Path log = directory.resolve("classes");
    Map<String, String> variables =
        Map.of(
            "_JAVA_OPTIONS", // These follow the launcher's -Xlog:disable.
            "-XX:AOTMode=on -XX:AOTCache=%s/tidemark.aot -Xlog:class+load:file=%s"
                .formatted(copy, log),
            "AWS_ENDPOINT_URL_S3",
            "invalid");

    Finished finished =
        run(copy, environment -> environment.putAll(variables), "archive", "verify", "s3://bucket");

    assertTrue(finished.err().contains("the endpoint must be"), finished.err());
    assertTrue(Files.readString(log).contains(".S3Connector source: file:" + copy));
  }

  private static void changeAJar(Path copy) throws IOException {
    try (Stream<Path> jars = Files.list(copy.resolve("lib"))) {
      Path jar = jars.filter(Files::isRegularFile).findAny().orElseThrow();
      Files.write(jar, new byte[] {0}, StandardOpenOption.APPEND);
    }
  }

  /** Copies as {@code cp -r} does: every file gets a date of its own. */
  private static Path copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
    return to;
  }

  private record Finished(int exit, String out, String err) {}

  private Finished run(String... arguments) throws IOException, InterruptedException {
    return run(DISTRIBUTION, environment -> {}, arguments);
  }

  private Finished run(
      Path distribution, Consumer<Map<String, String>> environment, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(distribution.resolve("tidemark").toString());
    command.addAll(List.of(arguments));
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
    environment.accept(builder.environment());
    Process process = builder.start();
    try {
      assertTrue(process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS), "still running");
    } finally {
      process.destroyForcibly();
    }
    return new Finished(process.exitValue(), Files.readString(out), Files.readString(err));
  }
}
