package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.EncryptionOutcome;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import java.util.List;

/** One sample of each type that concerns encryption. */
final class EncryptionSamples {
  static final WrappedKey KEY =
      new WrappedKey("0123456789abcdef", "fedcba9876543210", "5a".repeat(40));
  static final EncryptionRecord RECORD = new EncryptionRecord(4, KEY);
  static final Command CHANGE = new EncryptionCommand.ChangeKey(3, KEY);
  static final Command PAD = new EncryptionCommand.PadLog(5);
  static final List<Outcome> OUTCOMES =
      List.of(
          new EncryptionOutcome.EncryptionKeyChanged(RECORD), new EncryptionOutcome.LogPadded());

  private EncryptionSamples() {}
}
