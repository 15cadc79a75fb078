package io.tidemark.http.edge;

import jakarta.inject.Singleton;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Takes the request id that a caller gives, or makes one. Safe for use by many threads. */
@Singleton
public final class RequestIds {

  /** The most characters of a caller's request id. */
  public static final int LENGTH_MAX = 128;

  /** How many numbers a {@link Series} takes at once. */
  private static final int SERIES_LENGTH = 256;

  /** Which characters of ASCII can stand in a header, a log line and a shell without harm. */
  private static final boolean[] SAFE = safeCharacters();

  private final String prefix;
  private final AtomicLong made = new AtomicLong();

  /** Ids that start with what is drawn now. */
  public RequestIds(RandomGenerator random) {
    this.prefix = HexFormat.of().toHexDigits(random.nextLong()) + "-";
  }

  /**
   * The id of a request.
   *
   * @param given of the caller; one that is too long or holds other characters is replaced
   */
  String of(@Nullable String given) {
    return given != null && isSafe(given)
        ? given
        : prefix + Long.toHexString(made.incrementAndGet());
  }

  /** Whether a caller's request id is taken as it is. */
  public static boolean isSafe(String given) {
    for (int i = 0; i < given.length(); i++) {
      if (!isSafeCharacter(given.charAt(i))) {
        return false;
      }
    }
    return !given.isEmpty() && given.length() <= LENGTH_MAX;
  }

  /** Whether a request id may have the character. */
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

  /** Request ids for one thread at a time, such as those of a connection. */
  public Series series() {
    return new Series();
  }

  /** Takes its numbers many at once, so that connections seldom meet. */
  public final class Series {

    private long last;
    private long end;

    private Series() {}

    /** As {@link RequestIds#of}. */
    public String of(@Nullable String given) {
      return given != null && isSafe(given) ? given : next();
    }

    /** The id of a request that came without one. */
    public String next() {
      if (last == end) {
        end = made.addAndGet(SERIES_LENGTH);
        last = end - SERIES_LENGTH;
      }
      return prefix + Long.toHexString(++last);
    }
  }
}
