package io.tidemark.integration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output that a guide shows for a command. {@code ...} stands for any text, white space doesn't
 * count, and values that differ between runs are samples.
 */
final class StatedOutput {

  private static final String SAMPLES =
      String.join(
          "|",
          "\\d{4}-\\d\\d-\\d\\d(?:T[\\d:.]+Z)?(?!\\d)", // a date or a time
          "\\p{XDigit}{8}-[\\p{XDigit}-]{27,}", // a UUID or an event's ID
          "\\p{XDigit}{16}-\\p{XDigit}+", // a request's ID
          "(?:cp_|whsec_|key:)[\\w/+=]+", // a compensation, a secret or a principal
          "\\d{13,}", // an attempt or a token
          "\\d+(?= events)",
          "(?<=signed by key )\\w+",
          "(?<=urn:tidemark:cluster:)\\p{XDigit}+",
          "(?<=_millis\":)\\d+");
  private static final Pattern PART =
      Pattern.compile("(?<any>\\.\\.\\.)|(?<space>\\s+)|(?<sample>" + SAMPLES + ")");

  private final List<String> samples = new ArrayList<>();
  private final Pattern pattern;

  StatedOutput(String text) {
    StringBuilder regex = new StringBuilder();
    int end = 0;
    for (Matcher part = PART.matcher(text); part.find(); end = part.end()) {
      regex.append(Pattern.quote(text.substring(end, part.start())));
      if (part.group("sample") != null) {
        samples.add(part.group());
        regex.append("([^\\s\",]+)");
      } else {
        regex.append(part.group("any") != null ? ".*?" : "\\s*");
      }
    }
    pattern = Pattern.compile(regex + Pattern.quote(text.substring(end)), Pattern.DOTALL);
  }

  /** If the real output contains this one, returns the real value of each sample. */
  Optional<Map<String, String>> findIn(String output) {
    Matcher found = pattern.matcher(output);
    if (!found.find()) {
      return Optional.empty();
    }
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < samples.size(); i++) {
      values.put(samples.get(i), found.group(i + 1));
    }
    return Optional.of(values);
  }
}
