package io.tidemark.node.operate;

import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.namespace.RuleFix;
import io.tidemark.node.register.compensation.FailingCalls.FailingCall;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What an operator should know about the state that one member has applied.
 *
 * @param encrypted whether encryption at rest is enabled
 * @param refsHeld whether a restore still holds new refs in any namespace
 * @param deadLetters how many compensations need an operator
 * @param failingCalls the compensations that keep failing; as old as the risks
 * @param risks the namespaces that need attention, the most urgent first; possibly a few minutes
 *     old
 * @param tenants as old as the risks
 */
public record StateReport(
    LimitService.Status limits,
    boolean encrypted,
    boolean refsHeld,
    long deadLetters,
    List<FailingCall> failingCalls,
    List<Risk> risks,
    TenantReport tenants) {

  /**
   * A namespace that can't issue IDs, now or soon, is about to lose documents, or prints the wrong
   * year.
   *
   * @param end when it is expected to run out or to lose them, if that is known
   * @param fix the change of its rule that helps, for the causes that lie in the rule
   */
  public record Risk(
      NamespaceKey namespace, Cause cause, Optional<Instant> end, Optional<RuleFix> fix) {}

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
