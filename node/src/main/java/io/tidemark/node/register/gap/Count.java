package io.tidemark.node.register.gap;

/** The totals of a gap report. Each number counts in exactly one. */
enum Count {
  ISSUED,
  /** Reserved without a document, in a sequence that isn't gapless: issued or skipped. */
  UNCONFIRMED,
  CANCELLED,
  /** Voided or expired. */
  VOIDED,
  /** Held by a transaction that is undecided. */
  OPEN,
  /** Passed over for a known reason. */
  SKIPPED,
  EXTERNAL,
  UNEXPLAINED,
  /** Issued or cancelled on an unknown date, in a report by date. */
  UNDATED
}
