package io.tidemark.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.RootKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ApiKeyFileTest {

  private static final ApiKeyText KEY =
      ApiKeyText.of(new AccessKeyId("a".repeat(16)), new byte[ApiKeyText.SECRET_BYTES]);

  @TempDir Path directory;

  @Test
  void aKeyFileIsReadableOnlyByItsOwnerAndNeverOverwritten() throws IOException {
    Path file = directory.resolve("root.key");
    ApiKeyFile.write(file, KEY);
    assertEquals(KEY.reveal(), ApiKeyFile.read(file));
    assertEquals(new RootKey(KEY.id(), KEY.hash()), ApiKeyFile.readRoot(file));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertThrows(FileAlreadyExistsException.class, () -> ApiKeyFile.write(file, KEY));
  }

  @Test
  void aKeyIsReadHoweverTheFileWasSaved() throws IOException {
    Path file = directory.resolve("saved");
    Files.writeString(file, "export TIDEMARK_API_KEY='%s'\r\n".formatted(KEY.reveal()));
    assertEquals(KEY.reveal(), ApiKeyFile.read(file));
    Files.write(file, ("\uFEFF" + KEY.reveal()).getBytes(StandardCharsets.UTF_16LE));
    assertEquals(KEY.reveal(), ApiKeyFile.read(file));
  }

  @Test
  void aFileWithAMissingOrInvalidKeyIsNamedInTheError() throws IOException {
    Path file = directory.resolve("wrong");
    assertRefused(file, "can't be read");
    Files.writeString(file, "");
    assertRefused(file, "holds no key");
    String other =
        ApiKeyText.of(new AccessKeyId("b".repeat(16)), new byte[ApiKeyText.SECRET_BYTES]).reveal();
    Files.writeString(file, KEY.reveal() + "\n" + other);
    assertRefused(file, "holds 2 keys");
    Files.writeString(file, KEY.reveal().replace("tmk_a", "tmk_b"));
    assertRefused(file, "is mistyped");
  }

  private static void assertRefused(Path file, String reason) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> ApiKeyFile.readRoot(file)).getMessage();
    assertTrue(message.contains(file.toString()) && message.contains(reason), message);
  }
}
