package io.tidemark.core.issuer;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.IncarnationNumber;

/** The result of a successful {@link IssuerCommand}. */
public sealed interface IssuerOutcome extends Outcome {
  /** The process has this incarnation, and a lease that was just granted or extended. */
  record Leased(IncarnationNumber incarnation) implements IssuerOutcome {}

  /** The lease has ended. */
  record Left() implements IssuerOutcome {}
}
