package io.tidemark.core.command;

import io.tidemark.core.value.IncarnationNumber;

/** Identifies the proposal that last changed a record, so that its retry can be recognized. */
public record ProposalId(long nonce, IncarnationNumber incarnation) {

  /** For a record that no proposal has changed. */
  public static final ProposalId NONE = new ProposalId(0, IncarnationNumber.NONE);

  public static ProposalId of(Envelope envelope) {
    return new ProposalId(envelope.nonce(), envelope.incarnation());
  }

  public boolean isRetriedBy(Envelope envelope) {
    return nonce != 0 && equals(of(envelope));
  }
}
