package io.tidemark.node.config;

import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.RootKey;
import io.tidemark.node.support.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads and writes a file that contains an API key. The file may hold the bare key, a settings
 * line, or the whole response that returned the key, in UTF-8 or UTF-16.
 */
public final class ApiKeyFile {

  private static final int BYTES_MAX = 64 << 10;
  private static final Pattern KEY = Pattern.compile(ApiKeyText.REGEX);

  private ApiKeyFile() {}

  /** Writes a new file, which only its owner can read. */
  public static void write(Path file, ApiKeyText key) throws IOException {
    write(file, key, "rw-------");
  }

  /**
   * Writes a new file that its owner's group can also read, for an application that uses the key.
   */
  public static void writeForGroup(Path file, ApiKeyText key) throws IOException {
    write(file, key, "rw-r-----");
  }

  private static void write(Path file, ApiKeyText key, String permissions) throws IOException {
    try (FileChannel channel =
            FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(
                    PosixFilePermissions.fromString(permissions)));
        var out = Channels.newOutputStream(channel)) {
      out.write((key.reveal() + "\n").getBytes(StandardCharsets.US_ASCII));
      channel.force(true);
    }
  }

  /**
   * Returns the key in the file, without validating it.
   *
   * @throws IllegalArgumentException unless the file has exactly one key; the message names the
   *     file and a fix
   */
  public static String read(Path file) {
    String text;
    try (InputStream in = Files.newInputStream(file)) {
      text = UnicodeText.decode(in.readNBytes(BYTES_MAX));
    } catch (IOException e) {
      throw new IllegalArgumentException("%s can't be read: %s".formatted(file, e), e);
    }
    List<String> keys = KEY.matcher(text).results().map(MatchResult::group).distinct().toList();
    if (keys.size() != 1) {
      throw new IllegalArgumentException(
          "%s holds %s; it must hold one, which begins with %s"
              .formatted(
                  file, keys.isEmpty() ? "no key" : keys.size() + " keys", ApiKeyText.PREFIX));
    }
    return keys.getFirst();
  }

  /**
   * Returns the id and hash of a new cluster's root key.
   *
   * @throws IllegalArgumentException also if the key is mistyped, because no client could present
   *     it
   */
  public static RootKey readRoot(Path file) {
    ApiKeyText key =
        ApiKeyText.parse(read(file))
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "the key in %s is mistyped; generate one with 'tidemark access draw'"
                        .formatted(file)));
    return new RootKey(key.id(), key.hash());
  }
}
