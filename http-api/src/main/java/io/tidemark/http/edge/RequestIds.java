package io.tidemark.http.edge;

import jakarta.inject.Singleton;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Accepts the client's request id or generates one. Thread-safe. */
@Singleton
public final class RequestIds {

  /** The maximum length of a client's request id. */
  public static final int LENGTH_MAX = 128;

  /** How many numbers a {@link Series} reserves at once. */
  private static final int SERIES_LENGTH = 256;

  /** The ASCII characters that are safe in a header, a log line and a shell. */
  private static final boolean[] SAFE = safeCharacters();

  private final String prefix;
  private final AtomicLong counter = new AtomicLong();

  /** Creates a generator whose ids share a random prefix. */
  public RequestIds(RandomGenerator random) {
    this.prefix = HexFormat.of().toHexDigits(random.nextLong()) + "-";
  }

  /**
   * Returns the id of a request.
   *
   * @param given the client's id; replaced if it is too long or has unsafe characters
   */
  String of(@Nullable String given) {
    return given != null && isSafe(given)
        ? given
        : prefix + Long.toHexString(counter.incrementAndGet());
  }

  /** Returns whether a client's request id can be used unchanged. */
  public static boolean isSafe(String given) {
    for (int i = 0; i < given.length(); i++) {
      if (!isSafeCharacter(given.charAt(i))) {
        return false;
      }
    }
    return !given.isEmpty() && given.length() <= LENGTH_MAX;
  }

  /** Returns whether a request id may contain the character. */
  public static boolean isSafeCharacter(int c) {
    return c >= 0 && c < SAFE.length && SAFE[c];
  }

  private static boolean[] safeCharacters() {
    boolean[] safe = new boolean[128];
    for (int c = 0; c < safe.length; c++) {
      safe[c] = Character.isLetterOrDigit(c) || "._~:/+=@-".indexOf(c) >= 0;
    }
    return safe;
  }

  /** Returns a generator for use by one thread at a time, such as a connection's. */
  public Series series() {
    return new Series();
  }

  /** Reserves numbers in blocks, so that connections rarely contend on the counter. */
  public final class Series {

    private long last;
    private long end;

    private Series() {}

    /** Works like {@link RequestIds#of}. */
    public String of(@Nullable String given) {
      return given != null && isSafe(given) ? given : next();
    }

    /** Generates a request id. */
    public String next() {
      if (last == end) {
        end = counter.addAndGet(SERIES_LENGTH);
        last = end - SERIES_LENGTH;
      }
      return prefix + Long.toHexString(++last);
    }
  }
}
