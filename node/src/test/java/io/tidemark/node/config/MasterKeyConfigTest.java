package io.tidemark.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MasterKeyConfigTest {
  private static final String FILE = "encryption_key_file";
  private static final String COMMAND = "encryption_key_command";
  private static final String HEX = "0f".repeat(32);

  @TempDir private Path folder;

  @Test
  void theCommandIsHiddenInEveryReport() {
    ConfigReport report = report(Map.of(COMMAND, "fetch --auth hunter2"));
    NodeConfig config = valid(report).config();

    assertEquals("fetch --auth hunter2", config.masterKeys().command());
    assertFalse(report.toString().contains("hunter2"));
    assertEquals("(hidden)", ConfigReport.values(config).get(COMMAND));
  }

  @Test
  void onlyOneSourceIsAllowed() {
    assertRefused("only one of them", report(Map.of(FILE, "/etc/master.key", COMMAND, "true")));
  }

  @Test
  void aKeyInPlaceOfTheFileNameIsRefusedAndNotRepeated() {
    for (String key :
        List.of(HEX, HEX.substring(2), "0x" + HEX, "# new\n" + HEX, "0f/".repeat(14) + "0=")) {
      ConfigReport report = report(Map.of(FILE, key));
      assertRefused("the key itself", report);
      assertFalse(report.toString().matches("(?s).*(0f0f0f|0f/0f/).*"), key);
    }
    assertEquals(List.of(), valid(report(Map.of(FILE, "/volumes/" + HEX + "/key"))).warnings());
  }

  @Test
  void aFileInTheDataDirectoryIsRefusedEvenBehindALink() throws IOException {
    Path inside = folder.resolve("data/master.key");
    assertRefused("inside the data directory", report(Map.of(FILE, inside.toString())));

    Files.createDirectory(folder.resolve("data"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), Files.createFile(inside));
    assertRefused("inside the data directory", report(Map.of(FILE, link.toString())));
  }

  @Test
  void aFileThatOthersCanReadGetsAWarning() throws IOException {
    Path file = Files.createFile(folder.resolve("data.key"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    assertEquals(List.of(), valid(report(Map.of(FILE, file.toString()))).warnings());

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertTrue(
        valid(report(Map.of(FILE, file.toString()))).warnings().getFirst().contains("chmod"));
  }

  private ConfigReport report(Map<String, String> settings) {
    Map<String, String> flags = new HashMap<>(settings);
    flags.put("name", "n1");
    flags.put("data_dir", folder.resolve("data").toString());
    flags.put("peers", "n1=127.0.0.1:7400,n2=127.0.0.1:7401,n3=127.0.0.1:7402");
    return NodeConfigLoader.report("", flags, Map.of());
  }

  private static LoadedConfig.Valid valid(ConfigReport report) {
    return assertInstanceOf(LoadedConfig.Valid.class, report.loaded());
  }

  private static void assertRefused(String cause, ConfigReport report) {
    String faults =
        assertInstanceOf(LoadedConfig.Refused.class, report.loaded()).faults().toString();
    assertTrue(faults.contains(cause), faults);
  }
}
