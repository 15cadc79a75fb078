package io.tidemark.jepsen.run;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of the release results.
 *
 * @param figures words of the form {@code name=value}, beginning with the machine's slowdown if
 *     that was measured
 */
record ReleaseResult(
    String part, boolean passed, String commit, long seconds, String seed, String figures) {

  private static final Pattern SLOWDOWN = Pattern.compile("slowdown=([\\d.]+)");

  static ReleaseResult parse(String line) {
    if (!line.matches("\\S+\t(passed|failed)\t\\p{XDigit}+\t\\d+\t\\S+\t.+")) {
      throw new IllegalArgumentException(
          "%s has an invalid line: %s".formatted(ReleaseSuite.RESULTS, line));
    }
    String[] fields = line.split("\t", -1);
    return new ReleaseResult(
        fields[0],
        fields[1].equals("passed"),
        fields[2],
        Long.parseLong(fields[3]),
        fields[4],
        fields[5]);
  }

  static String slowdownFigure(double slowdown) {
    return String.format(Locale.ROOT, "slowdown=%.2f", slowdown);
  }

  /**
   * Returns the duration divided by the machine's slowdown. The reference machine would need about
   * this long, or longer if the part mostly waits.
   */
  long scaledSeconds() {
    Matcher slowdown = SLOWDOWN.matcher(figures);
    return slowdown.lookingAt()
        ? Math.round(seconds / Double.parseDouble(slowdown.group(1)))
        : seconds;
  }

  String line() {
    return String.join(
        "\t", part, passed ? "passed" : "failed", commit, Long.toString(seconds), seed, figures);
  }
}
