package io.tidemark.node.namespace;

import io.tidemark.core.value.NamespaceKey;
import java.time.Instant;
import java.util.Optional;

/**
 * A namespace that can't issue IDs, now or soon, is about to lose documents, or prints the wrong
 * year.
 *
 * @param end when it is expected to run out or to lose them, if that is known
 * @param fix the change of its rule that helps, for the causes that lie in the rule
 * @param line such as "series OSL"; empty unless the namespace's name alone could mislead
 */
public record Risk(
    NamespaceKey namespace,
    Cause cause,
    Optional<Instant> end,
    Optional<RuleFix> fix,
    String line) {

  /** Creates a risk of a whole namespace. */
  public Risk(NamespaceKey namespace, Cause cause, Optional<Instant> end, Optional<RuleFix> fix) {
    this(namespace, cause, end, fix, "");
  }

  /** Why a namespace needs attention, in order of urgency. */
  public enum Cause {
    /** A restore has put it on hold. */
    HELD,
    /** A sequence has no values left to reserve. */
    EXHAUSTED,
    /** A shorter retention will soon delete documents. */
    RETENTION_SHORTENS,
    /** A sequence has few values left. */
    FEW_VALUES,
    /** The time bits of its layout run out. */
    LAYOUT_ENDS,
    /** Its template prints the year of the ISO week, but not the week. */
    WEEK_YEAR;

    /** Returns whether the namespace can't reserve IDs now. */
    public boolean blocks() {
      return this == HELD || this == EXHAUSTED;
    }
  }
}
