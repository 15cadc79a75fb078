package io.tidemark.tools.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import io.tidemark.server.command.ExitCode;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the commands on a golden archive, which an encrypted node wrote in sync mode across a
 * restart. Every later version must restore it.
 */
final class ReplayCommandsTest {

  private static final Path GOLDEN = Path.of("src/test/resources/golden-archive");

  /** The default grows with the age of a backup, and is refused after about ten months. */
  private static final String INCARNATIONS = " --incarnations-at-most 1000";

  private final Path directory;
  private final Path archive;
  private final String file;
  private final String keyFile;

  ReplayCommandsTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    archive = directory.resolve("archive");
    file = directory.resolve("restored.snapshot").toString();
    keyFile =
        Files.writeString(
                PrivateFiles.recreate(directory.resolve("key")), "0123456789abcdef".repeat(4))
            .toString();
    try (Stream<Path> paths = Files.walk(GOLDEN)) {
      for (Path path : paths.toList()) {
        Files.copy(path, archive.resolve(GOLDEN.relativize(path)));
      }
    }
  }

  @Test
  void verifyPrintsTheCommandOfAnExactRestore() {
    CommandRun run = run("verify");
    assertEquals(0, run.exit(), run.err());
    String command =
        "tidemark archive restore file://%s --encryption-key-file %s --to FILE --never-forced"
            .formatted(archive, keyFile);
    assertTrue(run.out().contains(command), run.out());
  }

  @Test
  void theCommandAfterAnExactRestoreWorksWithoutABound() throws IOException {
    JsonNode result =
        json(run("restore", "--to", file, "--fence-live", "--never-forced", "-o", "json"));
    assertTrue(result.get("exact").asBoolean());
    assertEquals(result.get("last_segment").asLong() + 1, result.get("fence").asLong());
    assertTrue(EncryptedBackup.isEncrypted(Path.of(file)));
    assertNextCommandWorks(result);
  }

  @Test
  void aRestoreWithoutThePromiseSaysWhyItNeedsABound() throws IOException {
    JsonNode result = json(run("restore", "--to", file, "--fence-live", "-o", "json"));
    assertFalse(result.get("exact").asBoolean());
    assertTrue(result.get("reason").asString().contains("--never-forced"));
    assertTrue(
        result
            .get("next_command")
            .asString()
            .endsWith("--reserved-at-most N --old-cluster-stopped"));
  }

  @Test
  void aStoppedArchiveIsAWarningAndFailsOnlyWithAMaximumAge() throws IOException {
    Files.setLastModifiedTime(archive.resolve(ArchiveKeys.segment(11)), FileTime.fromMillis(0));
    assertTrue(json(run("verify", "-o", "json")).get("warnings").toString().contains("stopped"));
    assertEquals(1, run("verify", "--max-age", "1d12h").exit());
    assertEquals(0, run("verify", "--max-age", "99999d").exit());
    assertFails(ExitCode.USAGE, "not a duration", run("verify", "--max-age", "5"));
  }

  @Test
  void aDrillWritesAPlainBackupAndKeepsAwayFromTheNodesSettings() throws IOException {
    JsonNode result = json(configured("n2", "archive verify --to " + file));
    assertFalse(result.get("exact").asBoolean());
    assertFalse(result.get("next_command").asString().contains("--config"));
    assertNotFenced();
    String restored = assertNextCommandWorks(result).out();
    assertTrue(restored.contains("does not archive"), restored);
    assertTrue(restored.contains("HELD"), restored);
  }

  @Test
  void aDamagedArchiveIsSavedUpToTheDamage() throws IOException {
    Files.delete(archive.resolve(ArchiveKeys.segment(5)));
    JsonNode result = json(run("verify", "--to", file, "--until-damage", "-o", "json"));
    assertEquals(4, result.get("last_segment").asLong());
    assertNextCommandWorks(result);
  }

  @Test
  void nodesGetTheSameStateFromTheirConfigurationsWithOrWithoutAFile() throws IOException {
    String exact = "archive restore --fence-live --never-forced";
    JsonNode first = json(configured("n1", exact)).required("restored");
    JsonNode second = json(configured("n2", exact)).required("restored");
    String next = json(configured("n3", exact + " --to " + file)).get("next_command").asString();
    JsonNode third = json(configured("n3", "snapshot restore " + file));

    assertEquals(first.required("sha256"), second.required("sha256"));
    assertEquals(first.required("sha256"), third.required("sha256"));
    assertEquals(
        "tidemark snapshot restore %s --config %s".formatted(file, directory.resolve("node.yaml")),
        next);
    assertEquals(next, third.get("commands").get("n1").asString());
  }

  @Test
  void theDataDirectoryMayHoldOtherFilesAndTheWorkDirectory() throws IOException {
    Path data = directory.resolve("n1");
    Path lost = Files.createDirectories(data.resolve("lost+found"));
    Path token = Files.writeString(data.resolve(".vault-token"), "token");

    json(configured("n1", "archive restore --fence-live --never-forced --work-dir " + data));

    assertEquals(
        List.of(
            token, data.resolve("identity"), data.resolve("lock"), lost, data.resolve("replica")),
        DurableFiles.list(data));
  }

  @Test
  void aNodeThatCannotBeRestoredIsRefusedBeforeTheFence() throws IOException {
    String exact = "archive restore --fence-live --never-forced";
    assertNextCommandWorks(json(run("verify", "--to", file, "-o", "json")));
    assertFails(ExitCode.CONFLICT, "earlier restore: identity, replica;", configured("n1", exact));
    assertFails(ExitCode.USAGE, "remove 'join'", configured("n2", exact, "join: existing"));
    assertFails(ExitCode.USAGE, "--to FILE", configured("n2", "archive restore"));
    assertFails(ExitCode.USAGE, "--to FILE", run("restore", "--never-forced"));
    assertNotFenced();
  }

  @Test
  void theConfiguredArchiveRefutesALowBoundIfItCanBeRead() throws IOException {
    Path base = archive.resolve(json(run("verify", "-o", "json")).get("base").asString());
    String restore =
        "snapshot restore " + base + INCARNATIONS + " --old-cluster-stopped --raise-by ";
    assertFails(ExitCode.CONFLICT, "the bound is too low", configured("n1", restore + 0));
    json(configured("n1", restore + 100_000));

    Files.delete(archive.resolve(ArchiveKeys.segment(5)));
    CommandRun unchecked = configured("n2", restore + 0);
    assertEquals(0, unchecked.exit(), unchecked.err());
    assertTrue(unchecked.err().contains("the bound was not checked"), unchecked.err());
  }

  @Test
  void argumentsOverrideTheConfiguration() throws IOException {
    String other =
        "archive verify file://%s --archive-region r --archive-endpoint http://127.0.0.1:1"
            .formatted(directory);
    assertFails(ExitCode.FAILED, "there is no archive", configured("n1", other));
    assertFails(
        ExitCode.USAGE,
        "(from --outbound-ca-file)",
        configured("n1", "archive verify --outbound-ca-file " + file));
  }

  @Test
  void aMissingSegmentIsNamed() throws IOException {
    Files.delete(archive.resolve(ArchiveKeys.segment(5)));
    assertFails(ExitCode.FAILED, ArchiveKeys.segment(5) + " is missing", run("verify"));
    assertFails(ExitCode.FAILED, "Nothing was changed", run("restore", "--to", file));
  }

  @Test
  void wrongArgumentsHaveTheirExitCodes() {
    assertFails(
        ExitCode.KEY_MISSING,
        "--encryption-key-file",
        CommandRun.run("archive", "verify", "file://" + archive));
    assertFails(
        ExitCode.USAGE,
        "file:///DIRECTORY",
        CommandRun.run("archive", "verify", archive.toString()));
    assertFails(
        ExitCode.FAILED,
        "there is no archive",
        CommandRun.run("archive", "verify", "file://" + directory));
  }

  private CommandRun run(String command, String... flags) {
    Stream<String> common =
        Stream.of("archive", command, "file://" + archive, "--encryption-key-file", keyFile);
    return CommandRun.run(Stream.concat(common, Stream.of(flags)).toArray(String[]::new));
  }

  private CommandRun configured(String node, String command, String... more) throws IOException {
    String settings =
        """
        name: %s
        data_dir: %s
        peers: n1=127.0.0.1:7401,n2=127.0.0.1:7402,n3=127.0.0.1:7403
        archive: file://%s
        encryption_key_file: %s
        """
            .formatted(node, directory.resolve(node), archive, keyFile);
    Path config =
        Files.writeString(directory.resolve("node.yaml"), settings + String.join("\n", more));
    return CommandRun.run((command + " -o json --config " + config).split(" "));
  }

  private void assertNotFenced() {
    assertFalse(Files.exists(archive.resolve(ArchiveKeys.segment(12))));
  }

  private CommandRun assertNextCommandWorks(JsonNode result) {
    Map<String, String> values = new HashMap<>();
    values.put("DIR", directory.resolve("n1").toString());
    values.put("NAME", "n1");
    values.put("N", "1");
    values.put("NAME=HOST:PORT,...", "n1=127.0.0.1:7400");
    String command =
        result.get("next_command").asString()
            + (result.get("exact").asBoolean() ? "" : INCARNATIONS);
    Stream<String> words = Stream.of(command.split(" ")).skip(1);
    CommandRun run =
        CommandRun.run(words.map(word -> values.getOrDefault(word, word)).toArray(String[]::new));
    assertEquals(0, run.exit(), run.err());
    return run;
  }

  private static JsonNode json(CommandRun run) throws IOException {
    assertEquals(0, run.exit(), run.err());
    return new JsonMapper().readTree(run.out());
  }

  private static void assertFails(ExitCode code, String expected, CommandRun run) {
    assertEquals(code.code(), run.exit(), run.err());
    assertTrue(run.err().contains(expected), run.err());
    assertEquals("", run.out());
  }
}
