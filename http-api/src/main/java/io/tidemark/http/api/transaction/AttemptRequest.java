package io.tidemark.http.api.transaction;

import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import org.jspecify.annotations.Nullable;

/** A request that can be tied to one opening of a transaction. */
public interface AttemptRequest extends Validated {

  /** Returns the attempt as it was given. */
  @Nullable String attempt();

  /** Returns the attempt, or {@link TransactionAttempts#NONE} if none was given. */
  default long attemptNumber() {
    String attempt = attempt();
    return attempt == null ? TransactionAttempts.NONE : Long.parseLong(attempt);
  }

  @Override
  default void validate(FieldErrors errors) {
    String attempt = attempt();
    if (attempt != null && !attempt.matches("[1-9][0-9]{0,17}")) {
      errors.addError(
          "attempt", "must be the attempt from the response that opened the transaction");
    }
  }
}
