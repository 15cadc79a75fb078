package io.tidemark.node.issue.simulation;

/** A property that must hold in every run. */
enum Invariant {
  /** No namespace issues an ID twice. */
  UNIQUE,

  /** Every ID lies in a range that was committed for the issuing process. */
  COMMITTED,

  /** No ID lies in the part of a range that its seal declares unused. */
  SEALED,

  /**
   * A request gets IDs only after a linearizable read that began less than {@code hold_millis_max}
   * before the request, or later.
   */
  CONFIRMED,

  /** Once a node has applied a rule change or a raise, new requests get no ID from before it. */
  CURRENT,

  /** Nothing throws, and a process halts only if it is superseded or got another's reply. */
  NO_FAULT,

  /**
   * Soon after the faults stop, no request or failed reservation is waiting, and every node issues
   * from every namespace that exists and has values left.
   */
  PROGRESS
}
