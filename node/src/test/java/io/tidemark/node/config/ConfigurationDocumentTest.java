package io.tidemark.node.config;

import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Keeps the tables of {@code docs/reference/configuration.md} in step with the code. With {@code
 * -Dgolden.write=true}, it regenerates the flag, variable, default and range of each row. The last
 * column is prose, so a new setting needs a row with its key and meaning first.
 */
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
          entry(ConfigKey.CLUSTER_ID_FILE, "none"),
          entry(ConfigKey.ADVERTISE, "this node's entry in `peers`"),
          entry(ConfigKey.BACKUP_DIR, "off"),
          entry(ConfigKey.BACKUP_INTERVAL, "`" + BackupSchedule.INTERVAL_DEFAULT + "`"),
          entry(ConfigKey.BACKUP_RETAIN, Integer.toString(BackupSchedule.RETAIN_DEFAULT)),
          entry(ConfigKey.BACKUP_ENCRYPT_TO, "none: the master key, if any"),
          entry(ConfigKey.JOIN, "none: form a new cluster"),
          entry(ConfigKey.ROOT_KEY_FILE, "none: access is open"),
          entry(ConfigKey.ENCRYPTION_KEY_FILE, "none"),
          entry(ConfigKey.ENCRYPTION_KEY_COMMAND, "none"),
          entry(ConfigKey.SKIP_ENTRY, "none"),
          entry(ConfigKey.MOVE, "`none`"),
          entry(ConfigKey.UPGRADE, "`automatic`"),
          entry(ConfigKey.ZONE, "none"),
          entry(ConfigKey.PREFERRED_LEADER_ZONE, "none"),
          entry(ConfigKey.CORS_ORIGINS, "none"),
          entry(ConfigKey.CONSOLE, "`true`"),
          entry(ConfigKey.TLS_CERTIFICATE, "none: clear text"),
          entry(ConfigKey.OUTBOUND_CA_FILE, "none"),
          entry(ConfigKey.TLS_KEY, "none"),
          entry(ConfigKey.PEER_TLS_MODE, "`off`"),
          entry(ConfigKey.PEER_TLS_CERTIFICATE, "none"),
          entry(ConfigKey.PEER_TLS_KEY, "none"),
          entry(ConfigKey.PEER_TLS_AUTHORITY, "none"));

  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z_.]+)` \\|.*?( [^|\n]+ \\|)$");

  @Test
  void theTablesListExactlyTheExistingSettings() throws IOException {
    assertEquals(
        ConfigKey.ALL.stream().map(ConfigKey::toString).sorted().toList(),
        ROW.matcher(Files.readString(DOCUMENT))
            .results()
            .map(row -> row.group(1))
            .sorted()
            .toList());
  }

  @Test
  void flagsVariablesDefaultsAndRangesMatchTheCode() throws IOException {
    Map<String, String> generated = new HashMap<>();
    DEFAULTS.forEach((key, value) -> generated.put(key.toString(), cells(key, value)));
    for (Limit limit : Limit.values()) {
      ConfigKey key = ConfigKey.of(limit);
      String range = " %d to %d |".formatted(limit.min(), limit.max());
      generated.put(key.toString(), cells(key, Long.toString(limit.defaultValue())) + range);
    }
    String page =
        ROW.matcher(Files.readString(DOCUMENT))
            .replaceAll(
                row -> {
                  String cells = requireNonNull(generated.get(row.group(1)), row.group(1));
                  return Matcher.quoteReplacement(cells + row.group(2));
                });
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(DOCUMENT, page);
    }
    assertEquals(page, Files.readString(DOCUMENT), "regenerate the page with -Dgolden.write=true");
  }

  private static String cells(ConfigKey key, String defaultValue) {
    return "| `%s` | `%s` | `%s` | %s |".formatted(key, key.flag(), key.variable(), defaultValue);
  }
}
