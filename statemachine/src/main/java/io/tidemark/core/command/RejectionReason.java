package io.tidemark.core.command;

/** Why a command was rejected. */
public enum RejectionReason {
  /** The command needs a newer feature level than the cluster's. */
  UNKNOWN_FEATURE,
  /**
   * The proposing process is not, or no longer, the current incarnation of its node. It must halt.
   */
  SUPERSEDED_INCARNATION,
  /** The proposer was removed or never added, or is an issuer without a lease. It must halt. */
  NOT_A_MEMBER,
  /** A value of the command is out of bounds; a proposer of this version never sends it. */
  BAD_COMMAND,
  NAMESPACE_NOT_FOUND,
  /** The namespace has changed since the proposer read it. */
  STALE_GENERATION,
  /** The namespace is of a kind that has no number line. */
  WRONG_KIND,
  /** Fewer values than requested are left below the rule's maximum. */
  SEQUENCE_EXHAUSTED,
  /** A field that shapes IDs would change after IDs may have been issued. */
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
  /** The proposer does not own the range or worker number. */
  NOT_OWNER,
  /** The state is too close to its row limit to grow. */
  STATE_FULL,
  /** All incarnation numbers are used up. */
  INCARNATIONS_EXHAUSTED,
  /** The principal lacks the permission. */
  NOT_ALLOWED,
  KEY_NOT_FOUND,
  /** No root key without an expiry would be left. */
  LAST_ROOT_KEY,
  TENANT_NOT_FOUND,
  /** The tenant still has keys or namespaces. */
  TENANT_IN_USE,
  /** A limit of the tenant or the cluster is reached. */
  LIMIT_REACHED,
  /** The idempotency key or transaction id was used for a different request. */
  KEY_REUSED,
  /** The namespace's IDs can't be reproduced for a retry. */
  NOT_REPEATABLE,
  /** The sequence is gapless and accepts only idempotent requests. */
  KEY_REQUIRED,
  TRANSACTION_NOT_FOUND,
  /** The transaction has already ended in a different way. */
  TRANSACTION_ENDED,
  /** Capacity of the namespace is reserved for open transactions. */
  NUMBERS_PROMISED,
  /** The lease has another holder. */
  LEASE_HELD,
  TOKEN_ISSUER_NOT_FOUND,
  /** No person has this pseudonym. */
  PERSON_NOT_FOUND,
  COMPENSATION_NOT_FOUND,
  /** The compensation's state does not allow this operation. */
  COMPENSATION_CONFLICT,
  /** No destination allows calls to this URL. */
  DESTINATION_NOT_ALLOWED,
  DESTINATION_NOT_FOUND,
  /** The namespace issues nothing until an administrator resumes it after a restore. */
  NAMESPACE_HELD,
  /** The series is missing, malformed, or not printed by the template. */
  SERIES_INVALID,
  /** The date is before that of the line's last document. */
  DATE_OUT_OF_ORDER,
  REF_NOT_FOUND,
  /** The ref belongs to a document of another series, or one that corrects another document. */
  REF_CONFLICT,
  /** An imported row contradicts what the cluster has or may issue. */
  IMPORT_CONFLICT,
  /** The register has no document with that ID. */
  DOCUMENT_NOT_FOUND,
  /** Only its whole transaction can cancel the document. */
  PART_OF_TRANSACTION,
  /** The numbers were not skipped, or their reason can't be replaced. */
  NOT_A_GAP,
  /** A majority of the clocks is beyond the step limit of replicated time. */
  TIME_HELD,
  /** The document or period is not after the date through which the books are closed. */
  BOOKS_CLOSED,
  /** The tenant is suspended, and the command would give it something new. */
  TENANT_SUSPENDED,
  /** The line's next values are in the leader's memory, so the proposer must ask for them. */
  HELD_BY_LEADER
}
