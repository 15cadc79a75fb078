package io.tidemark.core.encryption;

import io.tidemark.core.command.Outcome;

/** The outcomes of {@link EncryptionCommand}s. */
public sealed interface EncryptionOutcome extends Outcome {
  record EncryptionKeyChanged(EncryptionRecord current) implements EncryptionOutcome {}

  record LogPadded() implements EncryptionOutcome {}
}
