package io.tidemark.tools.client;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.tools.CommandRun;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Key files in the formats that editors, shells and secret stores write. */
final class ApiKeyFileTest {
  private static final String KEY =
      "tmk_cxwk7qccmf3984eq_IVruk6DC9TJboompMqnnxRpSRXIceAX2tiH32fr55px_2JkxBY";
  private static final String MARK = "\uFEFF";

  @TempDir private Path directory;

  private String read(String text, Charset charset) throws IOException {
    return ApiKeyFile.read(Files.write(directory.resolve("key"), text.getBytes(charset)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s",
        "%s\n",
        "  %s \r\n\r\n",
        "TIDEMARK_API_KEY=%s\n",
        "export TIDEMARK_API_KEY=\"%s\"\r\n",
        "# the shop's\napi_key: '%s'\n",
        "{\"id\":\"cxwk7qccmf3984eq\",\"key\":\"%s\",\"description\":\"tmk_\"}",
        "Authorization: Bearer %1$s\nX-API-Key: %1$s\n"
      })
  void aKeyIsFoundInEveryFileFormat(String form) throws IOException {
    String text = form.formatted(KEY);
    assertEquals(KEY, read(text, UTF_8));
    assertEquals(KEY, read(MARK + text, UTF_8));
    assertEquals(KEY, read(text, UTF_16));
    assertEquals(KEY, read(MARK + text, UTF_16LE));
  }

  @Test
  void aFileWithNoKeyOrTwoKeysIsRejected() {
    String other = KEY.replace("cxwk", "aaaa");
    for (String text : List.of("", "secret", KEY.substring(0, 40), KEY + "\n" + other)) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> read(text, UTF_8)).getMessage();
      assertTrue(message.contains("must hold one, which begins with tmk_"), message);
    }
  }

  @Test
  void aCommandNamesTheOptionAndTheFile() {
    CommandRun refused =
        CommandRun.run("key", "list", "--api-key-file", directory.resolve("absent").toString());
    assertEquals(2, refused.exit());
    assertTrue(refused.err().contains("--api-key-file"), refused.err());
    assertTrue(refused.err().contains("absent can't be read"), refused.err());
  }
}
