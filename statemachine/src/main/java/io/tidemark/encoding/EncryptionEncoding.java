package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.versioned;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.encryption.EncryptionCommand.ChangeKey;
import io.tidemark.core.encryption.EncryptionCommand.PadLog;
import io.tidemark.core.encryption.EncryptionOutcome.EncryptionKeyChanged;
import io.tidemark.core.encryption.EncryptionOutcome.LogPadded;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.state.OneRow;

/** Encodes the cluster's wrapped key, and the commands and outcomes of encryption. */
final class EncryptionEncoding {

  private static final Codec<Integer> SPACES = TEXT.map(String::length, " "::repeat);

  private static final Codec<WrappedKey> WRAPPED_KEY =
      array(f ->
          new WrappedKey(
              f.text(WrappedKey::masterKeyId),
              f.text(WrappedKey::dataKeyId),
              f.text(WrappedKey::ciphertext)));

  private static final Codec<EncryptionRecord> RECORD =
      versioned(f ->
          new EncryptionRecord(
              f.number(EncryptionRecord::generation), f.field(WRAPPED_KEY, EncryptionRecord::key)));

  static final TableEncoding<OneRow, EncryptionRecord> ENCRYPTION =
      new TableEncoding<>(EncryptionRecord.TABLE, RowKeys.ONE_ROW, RECORD);

  private EncryptionEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "encryption_key",
        ChangeKey.class,
        f ->
            new ChangeKey(
                f.number(ChangeKey::replacedGeneration), f.field(WRAPPED_KEY, ChangeKey::key)));
    union.add("pad", PadLog.class, f -> new PadLog(f.field(SPACES, PadLog::bytes)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "encryption_key",
        EncryptionKeyChanged.class,
        f -> new EncryptionKeyChanged(f.field(RECORD, EncryptionKeyChanged::current)));
    union.add("padded", LogPadded.class, _ -> new LogPadded());
  }
}
