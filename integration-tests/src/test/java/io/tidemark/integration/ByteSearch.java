package io.tidemark.integration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.core.value.RequestHash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Searches files for many named byte strings in one pass. Any {@value #PIECE_BYTES} consecutive
 * bytes of one count as a match, because RocksDB compresses its files and cuts the prefixes of
 * keys.
 */
final class ByteSearch {
  private static final int CHUNK_BYTES = 1 << 20;
  private static final int PIECE_BYTES = 12;

  @SuppressWarnings("ArrayRecordComponent") // Never compared or changed.
  private record Needle(String name, byte[] bytes) {}

  private final Set<String> names = new TreeSet<>();
  private final Map<Integer, List<Needle>> byFirstTwoBytes = new HashMap<>();
  private final BitSet firstTwoBytes = new BitSet();

  void add(String name, byte[] bytes) {
    if (bytes.length < PIECE_BYTES) {
      throw new IllegalArgumentException("%s has only %d bytes".formatted(name, bytes.length));
    }
    names.add(name);
    for (int at = 0; at + PIECE_BYTES <= bytes.length; at++) {
      firstTwoBytes.set(twoBytes(bytes, at));
      byFirstTwoBytes
          .computeIfAbsent(twoBytes(bytes, at), _ -> new ArrayList<>())
          .add(new Needle(name, Arrays.copyOfRange(bytes, at, at + PIECE_BYTES)));
    }
  }

  void addText(String name, String text) {
    add(name, text.getBytes(ISO_8859_1));
  }

  /** Adds both the digits and the bytes that they stand for. */
  void addHex(String name, String hex) {
    addText(name, hex);
    add(name, HexFormat.of().parseHex(hex));
  }

  /** Adds the hash under which the state stores these texts, and which would confirm a guess. */
  void addHash(String name, String... texts) {
    addHex(name, RequestHash.of(List.of(texts)).hex());
  }

  Set<String> names() {
    return new TreeSet<>(names);
  }

  /** Returns, for each name found, the files and logs of these stopped nodes that have it. */
  Map<String, Set<String>> inNodes(List<RealNode> nodes) throws IOException {
    Map<String, Set<String>> found = new TreeMap<>();
    for (RealNode node : nodes) {
      try (Stream<Path> paths = Files.walk(node.dataDir())) {
        for (Path file : Stream.concat(paths, Stream.of(node.log())).toList()) {
          String place = node.dataDir().getParent().relativize(file).toString();
          Set<String> here = inText(place);
          if (Files.isRegularFile(file)) {
            try (InputStream in = Files.newInputStream(file)) {
              here.addAll(inStream(in));
            }
          }
          here.forEach(name -> found.computeIfAbsent(name, _ -> new TreeSet<>()).add(place));
        }
      }
    }
    return found;
  }

  Set<String> inText(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    return inBytes(bytes, bytes.length);
  }

  Set<String> inStream(InputStream in) throws IOException {
    Set<String> found = new TreeSet<>();
    byte[] buffer = new byte[PIECE_BYTES + CHUNK_BYTES];
    int read;
    while ((read = in.readNBytes(buffer, PIECE_BYTES, CHUNK_BYTES)) > 0) {
      found.addAll(inBytes(buffer, PIECE_BYTES + read));
      System.arraycopy(buffer, read, buffer, 0, PIECE_BYTES);
    }
    return found;
  }

  private Set<String> inBytes(byte[] bytes, int length) {
    Set<String> found = new TreeSet<>();
    for (int at = 0; at + PIECE_BYTES <= length; at++) {
      if (firstTwoBytes.get(twoBytes(bytes, at))) {
        for (Needle needle : byFirstTwoBytes.get(twoBytes(bytes, at))) {
          if (Arrays.equals(bytes, at, at + PIECE_BYTES, needle.bytes(), 0, PIECE_BYTES)) {
            found.add(needle.name());
          }
        }
      }
    }
    return found;
  }

  private static int twoBytes(byte[] bytes, int at) {
    return (bytes[at] & 0xFF) << 8 | (bytes[at + 1] & 0xFF);
  }
}
