package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real command prints no credential, wherever the user has put one by mistake. */
@Tag("slow")
final class CredentialsIT {

  private static final String SECRET = "0123456789abcdef".repeat(4);
  private static final String KEY = "tmk_abcdefghijklmnop_" + SECRET.substring(0, 43) + "_abcdef";

  @TempDir private Path folder;

  private String failure(Map<String, String> variables, String command) {
    try (RealProcess process =
        RealProcess.start(folder.resolve("log"), variables, List.of(command.split(" ", -1)))) {
      assertEquals(2, process.exitCode(), process::output);
      assertFalse(process.output().contains(SECRET.substring(0, 20)), process::output);
      return process.output();
    }
  }

  @Test
  void aKeyWithTwoLinesIsAUsageError() {
    String output = failure(Map.of("TIDEMARK_API_KEY", KEY + "\n" + SECRET), "generate");
    assertTrue(output.contains("TIDEMARK_API_KEY has a line break"), output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "generate --api-key-file KEY",
        "generate --password SECRET",
        "ship --to a postgresql://ann:SECRET@db/audit"
      })
  void aMisplacedCredentialIsHidden(String command) {
    String output = failure(Map.of(), command.replace("KEY", KEY).replace("SECRET", SECRET));
    assertTrue(output.contains("(hidden)"), output);
  }
}
