package io.tidemark.server.command;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds arguments that did not arrive as they were meant. The JVM replaces bytes that are invalid
 * in the locale's encoding with U+FFFD, which would make different refs equal.
 */
final class ArgumentText {

  /** The bytes of this process's arguments, on Linux. */
  static final Path RECEIVED = Path.of("/proc/self/cmdline");

  private ArgumentText() {}

  /**
   * Returns the first argument that has a U+FFFD which the caller is not known to have written.
   *
   * @param received a file with the bytes of the arguments, each followed by a zero
   * @param charset the encoding in which the JVM has read them
   */
  static Optional<String> firstDamaged(List<String> arguments, Path received, Charset charset) {
    return arguments.stream()
        .filter(argument ->
            argument.indexOf('\ufffd') >= 0 && !wasReceived(argument, received, charset))
        .findFirst();
  }

  /** Returns the first {@code @FILE} that picocli has replaced with nothing. */
  static Optional<String> firstEmptyFile(List<String> arguments) {
    return arguments.stream()
        .filter(argument -> argument.startsWith("@") && isBlank(new File(argument.substring(1))))
        .findFirst();
  }

  private static boolean isBlank(File file) {
    try {
      return file.isFile() && Files.readString(file.toPath()).isBlank();
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean wasReceived(String argument, Path received, Charset charset) {
    try {
      // ISO 8859-1 maps each byte to one character.
      return charset.newEncoder().canEncode(argument)
          && Files.readString(received, StandardCharsets.ISO_8859_1)
              .contains(
                  '\0'
                      + new String(argument.getBytes(charset), StandardCharsets.ISO_8859_1)
                      + '\0');
    } catch (IOException e) {
      return false;
    }
  }
}
