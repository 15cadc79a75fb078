package io.tidemark.core.register;

import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.FieldFault.RowCode;

/** What importing a row would do. */
sealed interface Verdict {

  /** Its value is free, and becomes a document. */
  record New() implements Verdict {}

  /**
   * It is already recorded.
   *
   * @param taken what this import adds to the document
   * @param overwrite what it replaces
   * @param updatable whether an update would add more
   */
  record Known(Document document, Amendment taken, Overwrite overwrite, boolean updatable)
      implements Verdict {
    boolean changes() {
      return amends() || overwrites();
    }

    boolean amends() {
      return !taken.equals(Amendment.NONE);
    }

    boolean overwrites() {
      return !overwrite.equals(Overwrite.NONE);
    }
  }

  /** It has an early number of a transaction that was open in a backup, which is committed. */
  record Settles(TransactionRecord transaction) implements Verdict {}

  /** It would change closed books. */
  record Closed(Conflict conflict) implements Verdict {}

  /** It contradicts the state in one of its fields. */
  record Conflict(String field, String detail, RowCode code) implements Verdict {
    Conflict(String field, String detail) {
      this(field, detail, RowCode.INVALID_ROW);
    }

    /** Returns the fault for a dry run, which unlike an outcome has a code. */
    FieldFault codedAt(int row) {
      return new FieldFault(at(row).field(), detail, code);
    }

    FieldFault at(int row) {
      return new FieldFault("documents[%d].%s".formatted(row, field), detail);
    }
  }
}
