package io.tidemark.http.edge;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code If-Match} and {@code If-None-Match} conditions of a request (RFC 9110 section 13.1).
 * The entity tag is a namespace's generation, or the fingerprint of a tenant or token issuer.
 */
public sealed interface Preconditions {

  /** The most entity tags that one request may list. */
  int TAGS_MAX = 16;

  /** A single condition, which the state machine checks atomically with the change. */
  record One(Precondition precondition) implements Preconditions {}

  /** The object must be at one of these generations. */
  record OneOf(NavigableSet<Long> generations) implements Preconditions {}

  /**
   * Returns the one condition for the state machine to check. Of several generations it picks the
   * current one, so that the change fails if another comes first.
   */
  default Precondition narrow(LongSupplier current) {
    return switch (this) {
      case One(Precondition precondition) -> precondition;
      case OneOf(NavigableSet<Long> generations) -> {
        long now = current.getAsLong();
        yield new Precondition.AtGeneration(generations.contains(now) ? now : generations.first());
      }
    };
  }

  /** Returns the value of the {@code ETag} header. */
  static String tag(long generation) {
    return "\"" + generation + "\"";
  }

  /** Parses the two headers of a request. */
  static Preconditions of(HttpRequest<?> request) {
    List<String> ifMatch = request.getHeaders().getAll(HttpHeaders.IF_MATCH);
    List<String> ifNoneMatch = request.getHeaders().getAll(HttpHeaders.IF_NONE_MATCH);
    if (!ifNoneMatch.isEmpty()) {
      return absent(ifMatch, String.join(",", ifNoneMatch).strip());
    }
    if (ifMatch.isEmpty()) {
      return new One(Precondition.none());
    }
    String header = String.join(",", ifMatch).strip();
    if (header.equals("*")) {
      return new One(new Precondition.Present());
    }
    NavigableSet<Long> generations = generations(header);
    if (generations.isEmpty()) {
      // A weak tag never matches in If-Match, which compares strongly.
      throw unmet(
          "If-Match: %s can match nothing; send the ETag of the last response unchanged"
              .formatted(header));
    }
    return generations.size() == 1
        ? new One(new Precondition.AtGeneration(generations.first()))
        : new OneOf(generations);
  }

  /**
   * Returns whether a GET or HEAD request's {@code If-None-Match} matches the response.
   *
   * @param tag the response's entity tag, or null
   */
  static boolean isNotModified(HttpRequest<?> request, @Nullable String tag) {
    if (tag == null
        || (request.getMethod() != HttpMethod.GET && request.getMethod() != HttpMethod.HEAD)) {
      return false;
    }
    return request.getHeaders().getAll(HttpHeaders.IF_NONE_MATCH).stream()
        .flatMap(line -> Stream.of(line.split(",", -1)))
        .map(String::strip)
        // Weak comparison applies here, and a proxy may have weakened our tag.
        .map(known -> known.startsWith("W/") ? known.substring(2) : known)
        .anyMatch(known -> known.equals("*") || known.equals(tag));
  }

  /** Returns the exception for a failed precondition. */
  static ProblemException unmet(String detail) {
    return ProblemException.refused(Problem.Code.PRECONDITION_FAILED, detail);
  }

  private static Preconditions absent(List<String> ifMatch, String ifNoneMatch) {
    if (!ifMatch.isEmpty()) {
      throw malformed("If-Match and If-None-Match can't be given together");
    }
    if (!ifNoneMatch.equals("*")) {
      throw malformed(
          "If-None-Match: %s is not supported for changes, only If-None-Match: *"
              .formatted(ifNoneMatch));
    }
    return new One(new Precondition.Absent());
  }

  /** Returns the generations among the strong tags of a list. Other tags match nothing. */
  private static NavigableSet<Long> generations(String header) {
    NavigableSet<Long> generations = new TreeSet<>();
    int tags = 0;
    int at = 0;
    while (at < header.length()) {
      boolean weak = header.startsWith("W/", at);
      int open = weak ? at + 2 : at;
      int close = open < header.length() ? header.indexOf('"', open + 1) : -1;
      if (close < 0 || header.charAt(open) != '"' || ++tags > TAGS_MAX) {
        throw malformed(
            "If-Match: %s is not a list of up to %d entity tags, such as \"3\" with its quotes"
                .formatted(header, TAGS_MAX));
      }
      if (!weak) {
        generation(header.substring(open + 1, close)).ifPresent(generations::add);
      }
      at = afterComma(header, close + 1);
    }
    return generations;
  }

  private static int afterComma(String header, int from) {
    int at = skipBlanks(header, from);
    if (at == header.length()) {
      return at;
    }
    if (header.charAt(at) != ',') {
      throw malformed("If-Match: %s is not a list separated by commas".formatted(header));
    }
    return skipBlanks(header, at + 1);
  }

  private static int skipBlanks(String header, int from) {
    int at = from;
    while (at < header.length() && (header.charAt(at) == ' ' || header.charAt(at) == '\t')) {
      at++;
    }
    return at;
  }

  private static Optional<Long> generation(String tag) {
    return tag.matches("[1-9][0-9]{0,17}") ? Optional.of(Long.valueOf(tag)) : Optional.empty();
  }

  private static ProblemException malformed(String detail) {
    return ProblemException.refused(Problem.Code.REQUEST_MALFORMED, detail);
  }
}
