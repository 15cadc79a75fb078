package io.tidemark.http.edge;

import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Content negotiation by the {@code Accept} header (RFC 9110 section 12.5.1). */
public final class ContentNegotiation {

  /** Wider than the RFC's grammar, because Java 8 sends {@code q=.2}. */
  private static final Pattern DECIMAL = Pattern.compile("[0-9]+(\\.[0-9]*)?|\\.[0-9]+");

  private static final Pattern STANDARD_QUALITY =
      Pattern.compile("0(\\.[0-9]{0,3})?|1(\\.0{0,3})?");

  private ContentNegotiation() {}

  /**
   * Returns the offered media type that the client prefers.
   *
   * @param header null if absent. Malformed types are ignored, and an unreadable quality counts as
   *     1. A header without any well-formed element excludes nothing
   * @param offers media types without parameters, in the server's order of preference
   * @return empty if the client accepts none
   */
  public static Optional<String> choose(@Nullable String header, List<String> offers) {
    if (header == null || header.equals("*/*")) {
      return Optional.of(offers.getFirst());
    }
    List<Range> ranges =
        List.of(header.split(",", -1)).stream()
            .map(Range::parse)
            .flatMap(Optional::stream)
            .toList();
    String best = ranges.stream().anyMatch(Range::wellFormed) ? null : offers.getFirst();
    double bestQuality = 0;
    for (String offer : offers) {
      double quality = qualityOf(offer, ranges);
      if (quality > bestQuality) {
        best = offer;
        bestQuality = quality;
      }
    }
    return Optional.ofNullable(best);
  }

  /**
   * Returns the offered media type that the client prefers, or fails with 406.
   *
   * @param lines the values of the {@code Accept} header
   * @param offers in the server's order of preference
   */
  public static String negotiate(List<String> lines, List<String> offers) {
    String header = lines.isEmpty() ? null : String.join(",", lines);
    return choose(header, offers)
        .orElseThrow(() ->
            ProblemException.refused(
                Problem.Code.NOT_ACCEPTABLE,
                "Accept: %s excludes every media type available here: %s"
                    .formatted(header, String.join(", ", offers))));
  }

  /** The most specific range that matches decides. */
  private static double qualityOf(String offer, List<Range> ranges) {
    double quality = 0;
    int specificity = -1;
    for (Range range : ranges) {
      if (range.matches(offer) && range.specificity() > specificity) {
        specificity = range.specificity();
        quality = range.quality();
      }
    }
    return quality;
  }

  /** One element of the header; parameters other than the quality don't narrow it. */
  private record Range(String type, String subtype, double quality, boolean wellFormed) {

    static Optional<Range> parse(String element) {
      String[] parts = element.split(";", -1);
      String[] names = parts[0].strip().toLowerCase(Locale.ROOT).split("/", -1);
      if (names.length != 2 || names[0].isEmpty() || names[1].isEmpty()) {
        return Optional.empty();
      }
      String value = "1";
      for (int i = 1; i < parts.length; i++) {
        String parameter = parts[i].strip().toLowerCase(Locale.ROOT);
        if (parameter.startsWith("q=")) {
          value = parameter.substring(2);
        }
      }
      double quality =
          DECIMAL.matcher(value).matches() ? Math.min(1, Double.parseDouble(value)) : 1;
      return Optional.of(
          new Range(names[0], names[1], quality, STANDARD_QUALITY.matcher(value).matches()));
    }

    boolean matches(String offer) {
      int slash = offer.indexOf('/');
      return (type.equals("*") && subtype.equals("*"))
          || (type.equals(offer.substring(0, slash))
              && (subtype.equals("*") || subtype.equals(offer.substring(slash + 1))));
    }

    int specificity() {
      return (type.equals("*") ? 0 : 1) + (subtype.equals("*") ? 0 : 1);
    }
  }
}
