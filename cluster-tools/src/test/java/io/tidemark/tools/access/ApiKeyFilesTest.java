package io.tidemark.tools.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that write keys to files, and print them. */
final class ApiKeyFilesTest {

  @TempDir Path directory;

  @Test
  void aGeneratedKeyCanBeShownAndIsNeverReplaced() {
    String file = directory.resolve("root.key").toString();
    CommandRun generated = CommandRun.run("access", "draw", file);
    assertEquals(0, generated.exit(), generated.err());
    assertTrue(generated.out().contains("wrote " + file), generated.out());
    assertFalse(generated.out().contains(ApiKeyText.PREFIX), generated.out());

    CommandRun shown = CommandRun.run("access", "show-key", file);
    assertTrue(ApiKeyText.parse(shown.out().strip()).isPresent(), shown.out());
    assertEquals(6, CommandRun.run("access", "draw", file).exit());
    assertEquals(0, CommandRun.run("access", "draw", "--if-missing", file).exit());
    assertEquals(shown, CommandRun.run("access", "show-key", file));
  }

  @Test
  void showKeyReportsAMissingFile() {
    String file = directory.resolve("none").toString();
    CommandRun shown = CommandRun.run("access", "show-key", file);
    assertEquals(1, shown.exit());
    assertTrue(shown.err().contains(file), shown.err());
  }

  @Test
  void saveCreatesNoKeyIfTheFileExists() throws Exception {
    ApiKeyText key =
        ApiKeyText.of(new AccessKeyId("m".repeat(16)), new byte[ApiKeyText.SECRET_BYTES]);
    Path file = directory.resolve("monitor.key");
    String response =
        "{\"key\":\"%s\",\"id\":\"%s\",\"tenant\":\"acme\"}".formatted(key.reveal(), key.id());
    try (FakeNode node = FakeNode.answering(200, response)) {
      String[] create = {
        "key", "create", "--role", "monitor", "--save", file.toString(), "--endpoints", node.url()
      };
      CommandRun created = CommandRun.run(create);
      assertEquals(0, created.exit(), created.err());
      assertEquals("The key belongs to tenant acme.\n", created.err());
      assertFalse(created.out().contains(key.reveal()), created.out());
      assertEquals(List.of(key.reveal()), Files.readAllLines(file));
      assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      assertEquals(0, CommandRun.run(create).exit());
      assertEquals(1, node.calls().size(), "one key: " + node.calls());
    }
  }
}
