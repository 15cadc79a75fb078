package io.tidemark.template;

import io.tidemark.period.Period;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The fields parsed from a templated ID.
 *
 * @param period empty if the line never resets
 * @param number the value, or the permuted value if the template is opaque
 * @param check whether the check digits are correct
 * @param node the issuing node, if the template prints it
 * @param epoch the cluster's epoch, if the template prints it
 * @param series the series, if the template prints it
 * @param date the earliest moment in the period for which the template prints this text; empty
 *     unless {@link Template#printsDocumentDate}
 */
public record PrintedId(
    Optional<Period> period,
    long number,
    Check check,
    Optional<String> node,
    OptionalLong epoch,
    Optional<String> series,
    Optional<LocalDateTime> date) {

  /** Returns the fields of a number that is printed without a template. */
  static PrintedId plain(long number) {
    return new PrintedId(
        Optional.empty(),
        number,
        Check.ABSENT,
        Optional.empty(),
        OptionalLong.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** The result of verifying the check digits. */
  public enum Check {
    /** The template has no check digits. */
    ABSENT,
    VALID,
    /** The ID was mistyped or tampered with, so its fields can't be trusted. */
    INVALID
  }
}
