package io.tidemark.encoding;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.dataformat.cbor.CBORFactory;

/**
 * Bytes that an earlier version wrote and every later version must read. The file has a descriptive
 * comment, followed by hex.
 */
record GoldenFile(Path path) {

  private static final Path DIRECTORY = Path.of("src", "test", "resources", "golden", "v1");
  private static final int LINE_BYTES = 32;

  static GoldenFile named(String name) {
    return new GoldenFile(DIRECTORY.resolve(name + ".hex"));
  }

  static Path directory() {
    return DIRECTORY;
  }

  boolean exists() {
    return Files.exists(path);
  }

  byte[] read() throws IOException {
    return HexFormat.of()
        .parseHex(
            Files.readAllLines(path).stream()
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.joining()));
  }

  /** Never replaces a file, because existing data must stay readable. */
  void create(String comment, byte[] bytes) throws IOException {
    StringBuilder text = new StringBuilder("# ").append(comment).append('\n');
    for (int i = 0; i < bytes.length; i += LINE_BYTES) {
      int end = Math.min(bytes.length, i + LINE_BYTES);
      text.append(HexFormat.of().formatHex(bytes, i, end)).append('\n');
    }
    Files.createDirectories(DIRECTORY);
    Files.writeString(path, text, StandardOpenOption.CREATE_NEW);
  }

  /** The diagnostic notation of RFC 8949, section 8, for the types that the encodings use. */
  static String diagnosticOf(byte[] bytes) throws IOException {
    try (JsonParser parser = new CBORFactory().createParser(ObjectReadContext.empty(), bytes)) {
      parser.nextToken();
      return diagnosticOf(parser);
    }
  }

  private static String diagnosticOf(JsonParser parser) throws IOException {
    if (parser.currentToken() == JsonToken.VALUE_STRING) {
      return "\"" + parser.getString() + "\"";
    }
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      return parser.getString();
    }
    StringJoiner items = new StringJoiner(", ", "[", "]");
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      items.add(diagnosticOf(parser));
    }
    return items.toString();
  }
}
