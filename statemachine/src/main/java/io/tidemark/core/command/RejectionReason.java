package io.tidemark.core.command;

/** Why a command was refused. */
public enum RejectionReason {
  /** The command needs a newer feature level than the cluster's. */
  UNKNOWN_FEATURE,
  /**
   * The proposing process is not, or no longer, the current incarnation of its node. It must halt.
   */
  SUPERSEDED_INCARNATION,
  /** The proposing node was removed from the cluster, or never added. It must halt. */
  NOT_A_MEMBER,
  /** A value of the command is out of bounds; a proposer of this version never sends it. */
  BAD_COMMAND,
  NAMESPACE_NOT_FOUND,
  /** The namespace changed since the proposer looked. */
  STALE_GENERATION,
  /** The namespace is of a kind that has no number line. */
  WRONG_KIND,
  /** Fewer values are left below the rule's maximum than are of use. */
  SEQUENCE_EXHAUSTED,
  /** A field that decides printed IDs would change after IDs may have been issued. */
  RULE_FROZEN,
  RULE_INVALID,
  PRECONDITION_FAILED,
  /** The namespace {@code default} can't be deleted. */
  DEFAULT_NAMESPACE,
  /** The mark would not move forward. */
  MARK_NOT_RAISED,
  /** The window's end is not what the claimant expects: another process extended it. */
  WINDOW_CONFLICT,
  /** The window would run too far ahead of replicated time, or replicated time is not known yet. */
  CLOCK_OUT_OF_BOUNDS,
  /** Every worker number of the class is in use. */
  NO_WORKER_FREE,
  /** The range or worker is not the proposer's. */
  NOT_OWNER,
  /** The state has reached the share of its size limit from which nothing may grow. */
  STATE_FULL,
  /** All incarnation numbers are used up. */
  INCARNATIONS_EXHAUSTED,
  /** The principal may not do this, or no longer. */
  NOT_ALLOWED,
  KEY_NOT_FOUND,
  /** Nobody could change access any more. */
  LAST_ROOT_KEY,
  TENANT_NOT_FOUND,
  /** The tenant still has keys or namespaces. */
  TENANT_IN_USE,
  /** A tenant has as much as it may have. */
  LIMIT_REACHED,
  /** The name of a request was used for another one. */
  KEY_REUSED,
  /** The IDs of the namespace can't be printed a second time. */
  NOT_REPEATABLE,
  /** Values of the line are for requests that can be made again. */
  KEY_REQUIRED,
  TRANSACTION_NOT_FOUND,
  /** The transaction has another end than the one that is asked for. */
  TRANSACTION_ENDED,
  /** Open transactions are to get numbers of the namespace. */
  NUMBERS_PROMISED,
  /** The lease is somebody else's. */
  LEASE_HELD,
  TOKEN_ISSUER_NOT_FOUND,
  /** Nobody is known by the name. */
  PERSON_NOT_FOUND,
  COMPENSATION_NOT_FOUND,
  /** As the compensation stands, this can't be done with it. */
  COMPENSATION_CONFLICT,
  /** Nobody has allowed calls to that address. */
  DESTINATION_NOT_ALLOWED,
  DESTINATION_NOT_FOUND
}
