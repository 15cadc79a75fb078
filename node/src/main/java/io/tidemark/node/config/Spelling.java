package io.tidemark.node.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the correct name for a misspelt one. */
public final class Spelling {

  /** The shortest prefix that counts as a match; shorter ones match too many names. */
  private static final int PREFIX_MIN = 4;

  private Spelling() {}

  /**
   * Returns the closest known name, compared with and without its section: {@code peers} for {@code
   * peeers}, {@code data_dir} for {@code dataDir}, {@code limits.waiters_max} for {@code
   * waiters_max}.
   *
   * @return empty if no name is close enough
   */
  public static Optional<String> closest(String typed, Collection<String> known) {
    String section = typed.substring(0, typed.indexOf('.') + 1);
    String word = typed.substring(section.length());
    return known.stream()
        .filter(name -> name.startsWith(section))
        .map(name -> name.substring(section.length()))
        .filter(name -> distance(word, name) <= Math.max(1, plain(word).length() / 3))
        .min(
            Comparator.comparingInt((String name) -> distance(word, name))
                .thenComparing(Comparator.naturalOrder()))
        .map(section::concat);
  }

  private static int distance(String typed, String name) {
    return Math.min(
        edits(plain(typed), plain(name)),
        edits(plain(typed), plain(name.substring(name.indexOf('.') + 1))));
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  /**
   * Returns the number of insertions, deletions, substitutions and adjacent swaps between two
   * words, or 1 if one is a prefix of the other.
   */
  private static int edits(String from, String to) {
    if (!from.equals(to)
        && Math.min(from.length(), to.length()) >= PREFIX_MIN
        && (from.startsWith(to) || to.startsWith(from))) {
      return 1;
    }
    int[][] edits = new int[from.length() + 1][to.length() + 1];
    for (int i = 0; i <= from.length(); i++) {
      for (int j = 0; j <= to.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        int changed = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        int fewest = Math.min(changed, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
        boolean swapped =
            i > 1
                && j > 1
                && from.charAt(i - 1) == to.charAt(j - 2)
                && from.charAt(i - 2) == to.charAt(j - 1);
        edits[i][j] = swapped ? Math.min(fewest, edits[i - 2][j - 2] + 1) : fewest;
      }
    }
    return edits[from.length()][to.length()];
  }
}
