package io.tidemark.node.config;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/reference/configuration.md says what the code does. */
final class ConfigurationDocumentTest {
  private static final Path DOCUMENT = Path.of("..", "docs", "reference", "configuration.md");

  private static final Map<ConfigKey, String> DEFAULTS =
      Map.ofEntries(
          entry(ConfigKey.NAME, "required"),
          entry(ConfigKey.DATA_DIR, "required"),
          entry(ConfigKey.HTTP, "`" + NodeConfigCheck.HTTP_DEFAULT + "`"),
          entry(ConfigKey.REDIS, "none"),
          entry(ConfigKey.RAFT, "this node's entry in `peers`"),
          entry(ConfigKey.PEERS, "required"),
          entry(ConfigKey.BACKUP_DIR, "off"),
          entry(ConfigKey.BACKUP_INTERVAL, "`" + BackupSchedule.INTERVAL_DEFAULT + "`"),
          entry(ConfigKey.BACKUP_RETAIN, Integer.toString(BackupSchedule.RETAIN_DEFAULT)),
          entry(ConfigKey.BACKUP_ENCRYPT_TO, "none: clear text"),
          entry(ConfigKey.JOIN, "none: form a new cluster"),
          entry(ConfigKey.ROOT_KEY_FILE, "none: access is open"),
          entry(ConfigKey.SKIP_ENTRY, "none"),
          entry(ConfigKey.MOVE, "`none`"),
          entry(ConfigKey.CORS_ORIGINS, "none"),
          entry(ConfigKey.TLS_CERTIFICATE, "none: clear text"),
          entry(ConfigKey.OUTBOUND_CA_FILE, "none"),
          entry(ConfigKey.TLS_KEY, "none"),
          entry(ConfigKey.PEER_TLS_MODE, "`off`"),
          entry(ConfigKey.PEER_TLS_CERTIFICATE, "none"),
          entry(ConfigKey.PEER_TLS_KEY, "none"),
          entry(ConfigKey.PEER_TLS_AUTHORITY, "none"));

  @Test
  void itsTablesHaveEverySettingAndNoOther() throws IOException {
    Stream<String> plain =
        DEFAULTS.keySet().stream().map(key -> row(key, DEFAULTS.getOrDefault(key, "")));
    Stream<String> limits =
        Arrays.stream(Limit.values())
            .map(
                limit ->
                    row(ConfigKey.of(limit), Long.toString(limit.defaultValue()))
                        + " %d to %d |".formatted(limit.min(), limit.max()));

    assertEquals(
        Stream.concat(plain, limits).sorted().collect(Collectors.joining("\n")),
        rows().stream().sorted().collect(Collectors.joining("\n")));
  }

  private static String row(ConfigKey key, String defaultValue) {
    return "| `%s` | `%s` | `%s` | %s |".formatted(key, key.flag(), key.variable(), defaultValue);
  }

  /** All rows about a setting, without their last cell, which is prose. */
  private static List<String> rows() throws IOException {
    return Files.readAllLines(DOCUMENT).stream()
        .filter(line -> line.startsWith("| `") && line.contains("`TIDEMARK_"))
        .map(line -> line.substring(0, line.lastIndexOf('|', line.length() - 2) + 1))
        .toList();
  }
}
