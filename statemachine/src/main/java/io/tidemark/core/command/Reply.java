package io.tidemark.core.command;

import io.tidemark.core.value.IncarnationNumber;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The reply to one command. The proposer checks the echoed fields before it trusts the outcome.
 *
 * @param incarnation echoed from the envelope
 * @param nonce echoed from the envelope
 * @param replicatedTimeMillis replicated time after the command
 */
public record Reply(
    IncarnationNumber incarnation,
    long nonce,
    long replicatedTimeMillis,
    Outcome outcome,
    Effects effects) {

  /** Creates a reply as it is sent, which is without effects. */
  public Reply(
      IncarnationNumber incarnation, long nonce, long replicatedTimeMillis, Outcome outcome) {
    this(incarnation, nonce, replicatedTimeMillis, outcome, Effects.NONE);
  }

  /** Ignores the effects, so that a reply equals its copy on another node. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Reply that
        && incarnation.equals(that.incarnation)
        && nonce == that.nonce
        && replicatedTimeMillis == that.replicatedTimeMillis
        && outcome.equals(that.outcome);
  }

  @Override
  public int hashCode() {
    return Objects.hash(incarnation, nonce, replicatedTimeMillis, outcome);
  }
}
