package io.tidemark.node.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a node gets its master keys. At most one of the two is set.
 *
 * @param file a file with the keys
 * @param command a shell command that prints the keys; it may contain a token
 */
public record MasterKeyConfig(@Nullable Path file, @Nullable String command) {
  public static final MasterKeyConfig NONE = new MasterKeyConfig(null, null);

  /** Lenient about the length, because a key that was pasted incompletely is still a secret. */
  private static final Pattern KEY =
      Pattern.compile("(?m)^\\s*(0x)?(\\p{XDigit}{48,}|[A-Za-z0-9+/]{40,43}=)([\\s,]|$)");

  /** Returns whether a supposed file name is a key, which no message may repeat. */
  public static boolean looksLikeKey(String fileName) {
    return KEY.matcher(fileName).find();
  }

  /** Returns whether the key file is below a directory, by its name or after following links. */
  boolean isInside(Path directory) {
    try {
      return file != null
          && (file.startsWith(directory) || file.toRealPath().startsWith(directory.toRealPath()));
    } catch (IOException e) {
      return false; // One of them doesn't exist.
    }
  }

  /** Omits the command. */
  @Override
  public String toString() {
    return "MasterKeyConfig[%s]".formatted(command == null ? file : "command");
  }
}
