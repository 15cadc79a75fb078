package io.tidemark.http.api.lease;

import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.http.json.FieldErrors;
import java.time.Duration;

/** The rules that leases on names and on worker numbers share. */
public final class LeaseChecks {

  static final String HOLDER_SIZE =
      "must have 1 to " + LeaseCommand.HOLDER_LENGTH_MAX + " characters";

  private LeaseChecks() {}

  /** Records an error if the holder is invalid. */
  public static void checkHolder(FieldErrors errors, String holder) {
    if (holder.isEmpty() || holder.length() > LeaseCommand.HOLDER_LENGTH_MAX) {
      errors.addError("holder", HOLDER_SIZE);
    } else if (holder.codePoints().anyMatch(Character::isISOControl)) {
      errors.addError("holder", "must not have control characters, such as tabs and line breaks");
    }
  }

  static void checkTtl(FieldErrors errors, Duration ttl) {
    if (ttl.toMillis() > LeaseCommand.TTL_MILLIS_MAX) {
      errors.addError("ttl", "must not be longer than a day");
    }
  }
}
