package io.tidemark.node.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings for scheduled backups.
 *
 * @param directory the backup directory; created if missing
 * @param intervalMillis from the end of one backup to the start of the next
 * @param retain how many of this node's backups to keep
 * @param encryptTo the file with the encryption key or passphrase; null for unencrypted backups
 */
public record BackupSchedule(
    Path directory, long intervalMillis, int retain, @Nullable Path encryptTo) {

  static final int RETAIN_MAX = 10_000;

  static final long INTERVAL_MILLIS_MIN = 10_000;

  /**
   * Reads {@code 90s}, {@code 30m}, {@code 6h} or {@code 1d}.
   *
   * @return milliseconds
   * @throws IllegalArgumentException if the text is anything else, or less than 10 seconds
   */
  static long interval(String text) {
    long millis = SettingText.parseMillis(text);
    if (millis < INTERVAL_MILLIS_MIN) {
      throw new IllegalArgumentException("'%s' is less than 10s".formatted(text));
    }
    return millis;
  }

  /**
   * Parses a count.
   *
   * @throws IllegalArgumentException if the text is not a number from 1 to 10,000
   */
  static int retain(String text) {
    if (!text.matches("\\d{1,5}")
        || Integer.parseInt(text) < 1
        || Integer.parseInt(text) > RETAIN_MAX) {
      throw new IllegalArgumentException("'%s' is not within 1..%d".formatted(text, RETAIN_MAX));
    }
    return Integer.parseInt(text);
  }
}
