package io.tidemark.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArgumentTextTest {

  @TempDir private Path directory;

  private Optional<String> damaged(String ref, Charset written, Charset read) throws IOException {
    byte[] bytes = ("java\0--ref\0" + ref + "\0").getBytes(written);
    return ArgumentText.firstDamaged(
        List.of(new String(bytes, read).split("\0")),
        Files.write(directory.resolve("cmdline"), bytes),
        read);
  }

  @Test
  void aReplacementCharacterIsAcceptedOnlyIfTheCallerWroteIt() throws IOException {
    assertEquals(Optional.of("M\ufffdller"), damaged("Müller", ISO_8859_1, UTF_8));
    assertEquals(Optional.of("M\ufffd\ufffdller"), damaged("Müller", UTF_8, US_ASCII));
    assertEquals(Optional.empty(), damaged("Müller", UTF_8, UTF_8));
    assertEquals(Optional.empty(), damaged("M\ufffdller", UTF_8, UTF_8));
  }
}
