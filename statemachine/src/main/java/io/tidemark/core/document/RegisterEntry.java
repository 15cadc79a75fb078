package io.tidemark.core.document;

import org.jspecify.annotations.Nullable;

/**
 * What the register knows about a {@link RefRecord} besides its ref and its value.
 *
 * @param count how many consecutive values it has; more than one only with an idempotency key
 * @param id the ID itself, unless it is from a sequence
 * @param transaction the transaction that an import named; may be empty
 * @param by the principal that requested it; empty if that wasn't recorded
 * @param serial its place in the {@linkplain DocumentIndex order of issue}, or {@link
 *     DocumentIndex#NO_SERIAL}
 * @param cancelReason null unless it is cancelled
 * @param cancellation null unless it was cancelled at feature level 7 or above
 */
public record RegisterEntry(
    int count,
    String id,
    String transaction,
    String by,
    long serial,
    @Nullable String cancelReason,
    @Nullable Cancellation cancellation) {

  /** The entry of a document that was numbered below feature level 6. */
  public static final RegisterEntry NONE =
      new RegisterEntry(1, "", "", "", DocumentIndex.NO_SERIAL, null, null);

  /** Creates the entry of a new document. */
  public static RegisterEntry of(int count, String id, String transaction, String by) {
    return new RegisterEntry(count, id, transaction, by, DocumentIndex.NO_SERIAL, null, null);
  }

  RegisterEntry withSerial(long other) {
    return new RegisterEntry(count, id, transaction, by, other, cancelReason, cancellation);
  }

  RegisterEntry cancelled(String reason, @Nullable Cancellation when) {
    return new RegisterEntry(count, id, transaction, by, serial, reason, when);
  }

  RegisterEntry reinstated() {
    return new RegisterEntry(count, id, transaction, by, serial, null, null);
  }
}
