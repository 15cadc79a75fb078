package io.tidemark.jepsen.run;

import io.tidemark.jepsen.checker.Verdict;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A release requirement on one figure.
 *
 * @param checker the checker that reports the figure
 * @param figure the figure's name
 * @param relation how the figure is compared with the bound
 * @param bound in the figure's unit; ignored if the figure is only reported
 */
record ReleaseRequirement(String checker, String figure, Relation relation, double bound) {

  enum Relation {
    AT_MOST,
    AT_LEAST,
    /** The figure is only reported. */
    TOLD
  }

  static ReleaseRequirement atMost(String checker, String figure, double bound) {
    return new ReleaseRequirement(checker, figure, Relation.AT_MOST, bound);
  }

  static ReleaseRequirement atLeast(String checker, String figure, double bound) {
    return new ReleaseRequirement(checker, figure, Relation.AT_LEAST, bound);
  }

  static ReleaseRequirement reported(String checker, String figure) {
    return new ReleaseRequirement(checker, figure, Relation.TOLD, 0);
  }

  /** The figure; empty if nothing of that name was measured. */
  Optional<Number> in(List<Verdict> verdicts) {
    return verdicts.stream()
        .filter(verdict -> verdict.checker().equals(checker))
        .flatMap(verdict -> Optional.ofNullable(verdict.figures().get(figure)).stream())
        .findAny();
  }

  /** Returns whether the requirement is met. A missing figure does not meet it. */
  boolean isMet(List<Verdict> verdicts) {
    Optional<Number> value = in(verdicts);
    return switch (relation) {
      case AT_MOST -> value.isPresent() && value.get().doubleValue() <= bound;
      case AT_LEAST -> value.isPresent() && value.get().doubleValue() >= bound;
      case TOLD -> true;
    };
  }

  /** Returns the requirement as text, such as {@code at most 5,000}. */
  String text() {
    return switch (relation) {
      case AT_MOST -> "at most " + number(bound);
      case AT_LEAST -> "at least " + number(bound);
      case TOLD -> "";
    };
  }

  static String number(Number value) {
    double exact = value.doubleValue();
    return exact == Math.rint(exact)
        ? String.format(Locale.ROOT, "%,d", (long) exact)
        : String.format(Locale.ROOT, "%,.1f", exact);
  }
}
