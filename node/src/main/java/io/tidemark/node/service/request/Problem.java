package io.tidemark.node.service.request;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.FieldFault;
import java.util.List;

/**
 * Why a request failed, and what its caller may conclude.
 *
 * @param detail names the subject, the offending value and the remedy
 * @param effect whether the request may have taken effect
 * @param retryable whether the same request can safely be retried
 * @param retryAfterSeconds the suggested wait before a retry; 0 if unknown
 */
public record Problem(
    Code code,
    String detail,
    Effect effect,
    boolean retryable,
    int retryAfterSeconds,
    List<FieldFault> faults) {

  public Problem {
    faults = List.copyOf(faults);
  }

  /** Returns a problem for a request that had no effect and would fail again. */
  public static Problem refused(Code code, String detail) {
    return new Problem(code, detail, Effect.REFUSED, false, 0, List.of());
  }

  /** Returns a problem for a request that had no effect because of invalid fields. */
  public static Problem refused(Code code, String detail, List<FieldFault> faults) {
    return new Problem(code, detail, Effect.REFUSED, false, 0, faults);
  }

  /** Returns a problem for a request that had no effect and may succeed shortly. */
  public static Problem unavailable(Code code, String detail) {
    return new Problem(code, detail, Effect.REFUSED, true, 1, List.of());
  }

  /**
   * Returns a problem for a request that exceeds a quota or limit.
   *
   * @param waitSeconds when the same request may succeed
   */
  public static Problem limited(String detail, int waitSeconds) {
    return new Problem(Code.LIMIT_REACHED, detail, Effect.REFUSED, true, waitSeconds, List.of());
  }

  /** Returns a problem for a request that may have taken effect. */
  public static Problem unknown(Code code, String detail, boolean retryable) {
    return new Problem(code, detail, Effect.UNKNOWN, retryable, 1, List.of());
  }

  /** Translates a rejection by the state machine into a problem. */
  public static Problem of(Outcome.Rejected rejected) {
    Code code = codeOf(rejected.reason());
    boolean retryable =
        switch (code) {
          case CLOCK_OUT_OF_BOUNDS, WORKERS_EXHAUSTED, NO_QUORUM, DRAINING -> true;
          default -> false;
        };
    return new Problem(
        code, rejected.detail(), Effect.REFUSED, retryable, retryable ? 1 : 0, rejected.faults());
  }

  private static Code codeOf(RejectionReason reason) {
    return switch (reason) {
      case NAMESPACE_NOT_FOUND -> Code.NAMESPACE_NOT_FOUND;
      case WRONG_KIND -> Code.WRONG_KIND;
      case SEQUENCE_EXHAUSTED -> Code.SEQUENCE_EXHAUSTED;
      case RULE_FROZEN -> Code.RULE_FROZEN;
      case RULE_INVALID, BAD_COMMAND -> Code.RULE_INVALID;
      case PRECONDITION_FAILED -> Code.PRECONDITION_FAILED;
      case DEFAULT_NAMESPACE -> Code.NAMESPACE_PROTECTED;
      case MARK_NOT_RAISED -> Code.MARK_NOT_RAISED;
      case CLOCK_OUT_OF_BOUNDS -> Code.CLOCK_OUT_OF_BOUNDS;
      case NO_WORKER_FREE -> Code.WORKERS_EXHAUSTED;
      case STATE_FULL, INCARNATIONS_EXHAUSTED -> Code.STATE_FULL;
      case UNKNOWN_FEATURE -> Code.UNKNOWN_FEATURE;
      case SUPERSEDED_INCARNATION, NOT_A_MEMBER -> Code.DRAINING;
      case NOT_ALLOWED -> Code.NOT_ALLOWED;
      case KEY_NOT_FOUND -> Code.KEY_NOT_FOUND;
      case LAST_ROOT_KEY -> Code.LAST_ROOT_KEY;
      case TENANT_NOT_FOUND -> Code.TENANT_NOT_FOUND;
      case TENANT_IN_USE -> Code.TENANT_IN_USE;
      case LIMIT_REACHED -> Code.LIMIT_REACHED;
      case KEY_REUSED -> Code.IDEMPOTENCY_KEY_REUSED;
      case NOT_REPEATABLE -> Code.NOT_REPEATABLE;
      case KEY_REQUIRED -> Code.IDEMPOTENCY_KEY_REQUIRED;
      case TRANSACTION_NOT_FOUND -> Code.TRANSACTION_NOT_FOUND;
      case TRANSACTION_ENDED -> Code.TRANSACTION_ENDED;
      case NUMBERS_PROMISED -> Code.TRANSACTIONS_OPEN;
      case LEASE_HELD -> Code.LEASE_HELD;
      case PERSON_NOT_FOUND -> Code.PERSON_NOT_FOUND;
      case TOKEN_ISSUER_NOT_FOUND -> Code.TOKEN_ISSUER_NOT_FOUND;
      case COMPENSATION_NOT_FOUND -> Code.COMPENSATION_NOT_FOUND;
      case COMPENSATION_CONFLICT -> Code.COMPENSATION_CONFLICT;
      case DESTINATION_NOT_ALLOWED -> Code.DESTINATION_NOT_ALLOWED;
      case DESTINATION_NOT_FOUND -> Code.DESTINATION_NOT_FOUND;
      case NAMESPACE_HELD -> Code.NAMESPACE_HELD;
      case SERIES_INVALID -> Code.SERIES_INVALID;
      case DATE_OUT_OF_ORDER -> Code.DATE_OUT_OF_ORDER;
      case REF_CONFLICT -> Code.REF_CONFLICT;
      case IMPORT_CONFLICT -> Code.IMPORT_CONFLICT;
      case REF_NOT_FOUND -> Code.REF_NOT_FOUND;
      case STALE_GENERATION, WINDOW_CONFLICT, NOT_OWNER -> Code.NO_QUORUM;
    };
  }

  /** Whether the request may have taken effect. */
  public enum Effect {
    REFUSED,
    UNKNOWN
  }

  /** The stable name of a problem. In lower case, it is the {@code code} of the HTTP response. */
  public enum Code {
    NAMESPACE_NOT_FOUND,
    /** The namespace's kind has no number line, or no such operation. */
    WRONG_KIND,
    RULE_INVALID,
    RULE_FROZEN,
    PRECONDITION_FAILED,
    /** {@code default} can't be deleted. */
    NAMESPACE_PROTECTED,
    MARK_NOT_RAISED,
    /** The text is not an ID of the expected kind. */
    ID_INVALID,
    PAGE_TOKEN_INVALID,
    /** There is no leader, or no quorum responded in time. */
    NO_QUORUM,
    /** This node's holding is used up, and no new one arrived before the deadline. */
    RANGE_EXHAUSTED,
    /** This node's clock is too far from the majority's to be granted a window. */
    CLOCK_OUT_OF_BOUNDS,
    /** All worker numbers are within other processes' windows. */
    WORKERS_EXHAUSTED,
    /** The node is stopping. */
    DRAINING,
    /** The node is starting: forming, recovering or registering. */
    NOT_READY,
    MEMBER_NOT_FOUND,
    /** The member can't perform the requested operation. */
    MEMBER_UNFIT,
    /** The member can't perform the operation yet, because it is down or catching up. */
    MEMBER_NOT_READY,
    /** Another membership change is in progress, or happened first. */
    MEMBERSHIP_CONFLICT,
    /** Too few reachable voters would remain. */
    QUORUM_AT_RISK,
    /** No other member would be serving. */
    LAST_SERVING_MEMBER,
    /** A requested snapshot is still being written. */
    SNAPSHOT_RUNNING,
    /** The member could not write its snapshot. */
    SNAPSHOT_FAILED,
    /** There is no key to rotate, or no new master key to rotate to. */
    ENCRYPTION_CONFLICT,
    /** The backup could not be written. */
    BACKUP_FAILED,
    /** Too many requests are already waiting on this node. */
    OVERLOADED,
    /** Fewer values than requested remain below the rule's maximum. */
    SEQUENCE_EXHAUSTED,
    /** The period of the date has not begun, or is already closed. */
    PERIOD_NOT_OPEN,
    /** The timestamp of a snowflake layout, or of a kind, has run out of bits. */
    LAYOUT_EXHAUSTED,
    /** The replicated state is near its size limit. */
    STATE_FULL,
    /** Too little disk space is left for more history. */
    DISK_FULL,
    /** Every member must be upgraded first. */
    UNKNOWN_FEATURE,
    /** The operation requires a credential. */
    CREDENTIALS_REQUIRED,
    /** The credential is not valid. */
    CREDENTIALS_INVALID,
    /** The credential is valid but lacks the permission. */
    NOT_ALLOWED,
    KEY_NOT_FOUND,
    /** Without this key, access could no longer be administered. */
    LAST_ROOT_KEY,
    TENANT_NOT_FOUND,
    /** The tenant still has keys or namespaces. */
    TENANT_IN_USE,
    /** A quota or limit is exhausted. */
    LIMIT_REACHED,
    /** The idempotency key was already used for a different request. */
    IDEMPOTENCY_KEY_REUSED,
    /** The IDs of the namespace can't be replayed. */
    NOT_REPEATABLE,
    /** The namespace issues IDs only to idempotent requests. */
    IDEMPOTENCY_KEY_REQUIRED,
    TRANSACTION_NOT_FOUND,
    /** The transaction ended so long ago that it was deleted. */
    TRANSACTION_FORGOTTEN,
    /** The transaction has already ended with a different outcome. */
    TRANSACTION_ENDED,
    /** Open transactions have reserved capacity in the namespace. */
    TRANSACTIONS_OPEN,
    /** Another holder has the lease. */
    LEASE_HELD,
    LEASE_NOT_FOUND,
    /** The event does not exist, or is no longer retained. */
    EVENT_NOT_FOUND,
    /** No principal has that pseudonym. */
    PERSON_NOT_FOUND,
    /** No document with that ref has a number. */
    REF_NOT_FOUND,
    TOKEN_ISSUER_NOT_FOUND,
    /** The issuer's public keys can't be fetched, or are unusable. */
    ISSUER_KEYS_MISSING,
    COMPENSATION_NOT_FOUND,
    /** The compensation's state does not allow the operation. */
    COMPENSATION_CONFLICT,
    /** No destination allows calls to that URL. */
    DESTINATION_NOT_ALLOWED,
    DESTINATION_NOT_FOUND,
    /** The namespace issues nothing until it is resumed after a restore. */
    NAMESPACE_HELD,
    /** The series is missing, malformed, or not printed by the template. */
    SERIES_INVALID,
    /** The namespace is chronological, and has a document with a later date. */
    DATE_OUT_OF_ORDER,
    /** The ref belongs to a document of another series. */
    REF_CONFLICT,
    /** An imported row contradicts what the cluster has or may issue. */
    IMPORT_CONFLICT
  }
}
