package io.tidemark.http.generate;

import io.netty.util.AsciiString;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/** Formats timestamps to whole seconds and caches the last result. Thread-safe. */
final class CachedTimeFormat {

  private static final long MILLIS_PER_SECOND = 1_000;

  private final DateTimeFormatter format;
  private volatile @Nullable Second last;

  private record Second(long number, AsciiString text) {}

  CachedTimeFormat(DateTimeFormatter format) {
    this.format = format;
  }

  AsciiString of(long epochMillis) {
    long second = Math.floorDiv(epochMillis, MILLIS_PER_SECOND);
    Second known = last;
    if (known == null || known.number() != second) {
      known = new Second(second, new AsciiString(format.format(Instant.ofEpochSecond(second))));
      last = known;
    }
    return known.text();
  }
}
