package io.tidemark.archive;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys of objects, relative to the archive's location. Numbers are padded, so keys sort. */
public final class ArchiveKeys {

  public static final String SEGMENTS = "segments/";
  public static final String BASES = "bases/";
  public static final String PROBES = "probes/";

  private static final Pattern SEGMENT = Pattern.compile(SEGMENTS + "00(\\d{18})");
  private static final Pattern BASE = Pattern.compile(BASES + "00(\\d{18})-\\d+-\\p{XDigit}{16}");

  private ArchiveKeys() {}

  /** Returns the key of a segment or a fence. */
  public static String segment(long number) {
    return String.format(Locale.ROOT, "%s%020d", SEGMENTS, number);
  }

  /** Returns the number in the key of a segment or a fence; empty for any other key. */
  public static OptionalLong numberOf(String key) {
    return numberIn(SEGMENT, key);
  }

  /** Returns the key of a base; see {@link BaseRef}. */
  public static String base(long firstSegment, long index, long token) {
    return String.format(Locale.ROOT, "%s%020d-%d-%016x", BASES, firstSegment, index, token);
  }

  /** Returns the {@link BaseRef#firstSegment} in the key of a base; empty for any other key. */
  public static OptionalLong firstSegmentOf(String key) {
    return numberIn(BASE, key);
  }

  /** Returns the key of an object that tests the store's conditional puts. */
  public static String probe(String name) {
    return PROBES + name;
  }

  private static OptionalLong numberIn(Pattern pattern, String key) {
    Matcher matcher = pattern.matcher(key);
    return matcher.matches()
        ? OptionalLong.of(Long.parseLong(matcher.group(1)))
        : OptionalLong.empty();
  }
}
