package io.tidemark.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that stands for something else is never taken literally. */
final class LiteralValuesTest {

  private static final Map<String, String> REQUIRED =
      Map.of("name", "n1", "peers", "n1=h1:7400", "data_dir", "/var/lib/tidemark");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          zone: ~                                        | has no value
          zone: Null                                     | has no value
          zone: NULL                                     | has no value
          trusted_proxies: [10.0.0.1, null]              | an entry without a value
          peers: {n1: ~}                                 | name: host:port
          {zone: &here a, preferred_leader_zone: *here}  | the alias *here
          {zone: &here a, trusted_proxies: [*here]}      | the alias *here
          zone: !env ZONE                                | the tag !env
          {backup.dir: /a, backup: {dir: /b}}            | is also set at
          {backup: {dir: /b}, backup.dir: /a}            | is also set at
          archive: s3://backups/$CLUSTER                 | '$CLUSTER' is not expanded
          """)
  void yamlThatMeansSomethingElseIsRefused(String yaml, String reason) throws IOException {
    assertRefused(load(yaml), reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"010", "0x10", "1e3", "1.10", "True", "no", "'null'", "!!str 7"})
  void aValueKeepsItsSpelling(String zone) throws IOException {
    assertEquals(zone.replaceAll("'|!!str ", ""), valid(load("zone: " + zone)).zones().own());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ~               | only by a shell
          ~/ids           | only by a shell
          ~anna/ids       | only by a shell
          ${DATA}         | '${DATA}' is not expanded
          /data/n-$ID/ids | '$ID' is not expanded
          /data/$(POD)    | '$(POD)' is not expanded
          {{ data }}/ids  | is not expanded
          "/data"         | remove quotes
          /data # the SSD | remove quotes and comments
          s3://bucket     | starts a URL
          off             | write ./off
          False           | write ./False
          """)
  void suchAPathIsRefusedFromEverySource(String path, String reason) throws IOException {
    for (Setting<Path> setting :
        List.of(Settings.BACKUP_DIR, Settings.CLUSTER_ID_FILE, Settings.ROOT_KEY_FILE)) {
      assertRefused(load("%s: '%s'".formatted(setting, path)), reason);
      assertRefused(NodeConfigLoader.load("", REQUIRED, Map.of(setting.variable(), path)), reason);
    }
    assertRefused(withDataDir(path), reason);
  }

  @Test
  void aDirectoryThatHasSuchANameStaysInUse() throws IOException {
    Path data = Files.createDirectory(directory.resolve("${HOST}")).resolve("ids");
    assertEquals(data, valid(withDataDir(data.toString())).dataDir());
    assertEquals(Path.of("off").toAbsolutePath(), valid(withDataDir("./off")).dataDir());
  }

  @Test
  void theKeyCommandMayHaveVariables() throws IOException {
    String command = "cat ~/$KEY";
    assertEquals(command, valid(load("encryption_key_command: " + command)).masterKeys().command());
  }

  private LoadedConfig load(String yaml) throws IOException {
    Path file = Files.writeString(directory.resolve("node.yaml"), yaml);
    return NodeConfigLoader.load(file.toString(), REQUIRED, Map.of());
  }

  private static LoadedConfig withDataDir(String path) {
    Map<String, String> flags = new HashMap<>(REQUIRED);
    flags.put("data_dir", path);
    return NodeConfigLoader.load("", flags, Map.of());
  }

  private static NodeConfig valid(LoadedConfig loaded) {
    return assertInstanceOf(LoadedConfig.Valid.class, loaded, loaded::toString).config();
  }

  private static void assertRefused(LoadedConfig loaded, String reason) {
    assertInstanceOf(LoadedConfig.Refused.class, loaded);
    assertTrue(loaded.toString().contains(reason), loaded::toString);
  }
}
