package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.EncryptionOutcome;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.state.OneRow;

/** Encodes the cluster's wrapped key, and the commands and outcomes of encryption. */
final class EncryptionEncoding {
  private static final int VERSION = 1;

  static final TableEncoding<OneRow, EncryptionRecord> ENCRYPTION =
      new TableEncoding<>(
          EncryptionRecord.TABLE,
          (out, _) -> out.cluster(),
          IdempotencyEncoding::readOneRow,
          EncryptionEncoding::writeRecord,
          EncryptionEncoding::readRecord);

  private EncryptionEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, EncryptionCommand command) {
    switch (command) {
      case EncryptionCommand.ChangeKey c ->
          out.array(3)
              .text("encryption_key")
              .number(c.replacedGeneration())
              .item(c.key(), EncryptionEncoding::writeKey);
      case EncryptionCommand.PadLog c -> out.array(2).text("pad").text(" ".repeat(c.bytes()));
    }
  }

  static Command readChangeKey(CborReader in) {
    return new EncryptionCommand.ChangeKey(in.number(), readKey(in));
  }

  static Command readPadLog(CborReader in) {
    return new EncryptionCommand.PadLog(in.text().length());
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, EncryptionOutcome outcome) {
    switch (outcome) {
      case EncryptionOutcome.KeyChanged o ->
          out.array(2).text("encryption_key").item(o.current(), EncryptionEncoding::writeRecord);
      case EncryptionOutcome.LogPadded _ -> out.array(1).text("padded");
    }
  }

  static Outcome readKeyChanged(CborReader in) {
    return new EncryptionOutcome.KeyChanged(readRecord(in));
  }

  private static void writeRecord(CborWriter out, EncryptionRecord record) {
    out.array(3)
        .number(VERSION)
        .number(record.generation())
        .item(record.key(), EncryptionEncoding::writeKey)
        .end();
  }

  private static EncryptionRecord readRecord(CborReader in) {
    in.open().version(VERSION);
    EncryptionRecord record = new EncryptionRecord(in.number(), readKey(in));
    in.close();
    return record;
  }

  private static void writeKey(CborWriter out, WrappedKey key) {
    out.array(3).text(key.masterKeyId()).text(key.dataKeyId()).text(key.ciphertext()).end();
  }

  private static WrappedKey readKey(CborReader in) {
    in.open();
    WrappedKey key = new WrappedKey(in.text(), in.text(), in.text());
    in.close();
    return key;
  }
}
