package io.tidemark.http.edge;

import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Put;
import io.tidemark.http.annotation.Honours;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.ProblemException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The guards that one writing route accepts. A client relies on a guard that it sends, so the route
 * refuses all others.
 *
 * @param honoured those that the route evaluates
 * @param idempotent whether a repetition changes nothing more, so that a key need not be stored
 */
public record WriteGuards(List<Guard> honoured, boolean idempotent) {

  private static final List<Guard> ALL = List.of(Guard.values());
  private static final String IF_UNMODIFIED_SINCE = "If-Unmodified-Since";

  /** Returns what a resource method declares. */
  public static WriteGuards of(Method route) {
    Honours honours = route.getAnnotation(Honours.class);
    return new WriteGuards(
        honours == null ? List.of() : List.of(honours.value()),
        Stream.of(Put.class, Delete.class, Idempotent.class).anyMatch(route::isAnnotationPresent));
  }

  /**
   * Refuses a request with a guard that the route would ignore.
   *
   * @param sent whether the request has the header of a name
   */
  public void check(Predicate<String> sent) {
    for (Guard guard : ALL) {
      if (sent.test(guard.header()) && !accepts(guard)) {
        throw refusal(
            guard.header(),
            guard == Guard.IDEMPOTENCY_KEY
                ? "which would act on a retry again; omit the header, and check the result before"
                    + " you retry"
                : "which can't make its change conditional; omit the header to make it anyway");
      }
    }
    // If-Match takes its place (RFC 9110 section 13.1.4).
    if (sent.test(IF_UNMODIFIED_SINCE) && !sent.test(Guard.IF_MATCH.header())) {
      throw refusal(
          IF_UNMODIFIED_SINCE, "which compares no dates; omit the header, or use If-Match");
    }
  }

  private boolean accepts(Guard guard) {
    return honoured.contains(guard) || (guard == Guard.IDEMPOTENCY_KEY && idempotent);
  }

  private static ProblemException refusal(String header, String why) {
    return HttpProblems.invalid(header, "is not supported by this route, " + why);
  }
}
