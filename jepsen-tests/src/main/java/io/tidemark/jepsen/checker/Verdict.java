package io.tidemark.jepsen.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A checker's result for a history.
 *
 * @param checker the checker's name
 * @param validity only {@link Validity#VALID} is a pass
 * @param figures what it counted and measured
 * @param violations the first violations found, or why the result is unknown
 */
public record Verdict(
    String checker, Validity validity, Map<String, Number> figures, List<String> violations) {

  private static final int VIOLATIONS_MAX = 20;

  /** Whether the history is correct. */
  public enum Validity {
    VALID,
    INVALID,
    /** The history has too little information to decide. Never a pass. */
    UNKNOWN
  }

  public Verdict {
    figures = Map.copyOf(figures);
    violations = List.copyOf(violations);
  }

  public boolean isValid() {
    return validity == Validity.VALID;
  }

  /** Collects a checker's findings. */
  static final class Findings {
    private final String checker;
    private final Map<String, Number> figures = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();
    private final List<String> unknowns = new ArrayList<>();
    private long violationCount;

    Findings(String checker) {
      this.checker = checker;
    }

    void figure(String name, Number value) {
      figures.put(name, value);
    }

    void violation(String what) {
      violationCount++;
      if (violations.size() < VIOLATIONS_MAX) {
        violations.add(what);
      }
    }

    /** Records that information needed for a verdict is missing. */
    void unknown(String why) {
      if (unknowns.size() < VIOLATIONS_MAX) {
        unknowns.add(why);
      }
    }

    Verdict verdict() {
      if (violationCount > 0) {
        figure("violations", violationCount);
        return new Verdict(checker, Validity.INVALID, figures, violations);
      }
      return unknowns.isEmpty()
          ? new Verdict(checker, Validity.VALID, figures, List.of())
          : new Verdict(checker, Validity.UNKNOWN, figures, unknowns);
    }
  }
}
