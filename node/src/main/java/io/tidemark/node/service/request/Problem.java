package io.tidemark.node.service.request;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.FieldFault;
import java.util.List;
import java.util.Locale;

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

  /** Returns whether the node is starting, drained or stopping, so that clients go to another. */
  public boolean isNotServing() {
    return code == Code.DRAINING || code == Code.NOT_READY;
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
          case CLOCK_OUT_OF_BOUNDS, TIME_HELD, WORKERS_EXHAUSTED, NO_QUORUM, DRAINING -> true;
          case RANGE_EXHAUSTED -> true; // The leader has the next values.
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
      case HELD_BY_LEADER -> Code.RANGE_EXHAUSTED;
      case CLOCK_OUT_OF_BOUNDS -> Code.CLOCK_OUT_OF_BOUNDS;
      case TIME_HELD -> Code.TIME_HELD;
      case NO_WORKER_FREE -> Code.WORKERS_EXHAUSTED;
      case STATE_FULL, INCARNATIONS_EXHAUSTED -> Code.STATE_FULL;
      case UNKNOWN_FEATURE -> Code.UNKNOWN_FEATURE;
      case SUPERSEDED_INCARNATION, NOT_A_MEMBER -> Code.DRAINING;
      case NOT_ALLOWED -> Code.NOT_ALLOWED;
      case KEY_NOT_FOUND -> Code.KEY_NOT_FOUND;
      case LAST_ROOT_KEY -> Code.LAST_ROOT_KEY;
      case TENANT_NOT_FOUND -> Code.TENANT_NOT_FOUND;
      case TENANT_IN_USE -> Code.TENANT_IN_USE;
      case TENANT_SUSPENDED -> Code.TENANT_SUSPENDED;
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
      case BOOKS_CLOSED -> Code.BOOKS_CLOSED;
      case REF_CONFLICT -> Code.REF_CONFLICT;
      case IMPORT_CONFLICT -> Code.IMPORT_CONFLICT;
      case REF_NOT_FOUND -> Code.REF_NOT_FOUND;
      case DOCUMENT_NOT_FOUND -> Code.DOCUMENT_NOT_FOUND;
      case PART_OF_TRANSACTION -> Code.PART_OF_TRANSACTION;
      case NOT_A_GAP -> Code.ID_INVALID;
      case STALE_GENERATION, WINDOW_CONFLICT, NOT_OWNER -> Code.NO_QUORUM;
    };
  }

  /** Whether the request may have taken effect. */
  public enum Effect {
    REFUSED,
    UNKNOWN
  }

  /**
   * The stable name of a problem. Those up to {@link #INTERNAL_ERROR} come from the HTTP layer, the
   * others from the node.
   */
  public enum Code {
    /** The request line, a header or the body violates RFC 9112, RFC 9110 or RFC 8259. */
    REQUEST_MALFORMED(400, "Malformed request"),
    PATH_NOT_FOUND(404, "No such path"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    NOT_ACCEPTABLE(406, "Not acceptable"),
    BODY_TOO_LARGE(413, "Body too large"),
    URI_TOO_LONG(414, "URI too long"),
    /** The body is compressed or has another unsupported encoding. */
    ENCODING_NOT_SUPPORTED(415, "Encoding not supported"),
    /** Well-formed, but a field or a parameter is unknown, repeated, missing, or out of bounds. */
    REQUEST_INVALID(422, "Invalid fields or parameters"),
    HEADERS_TOO_LARGE(431, "Headers too large"),
    /** An internal error, logged by the node under the request id. */
    INTERNAL_ERROR(500, "Internal error"),

    NAMESPACE_NOT_FOUND(404, "Namespace not found"),
    /** The namespace's kind has no number line, or no such operation. */
    WRONG_KIND(422, "Wrong kind"),
    RULE_INVALID(422, "Invalid rule"),
    RULE_FROZEN(409, "Rule frozen"),
    PRECONDITION_FAILED(412, "Precondition failed"),
    /** {@code default} can't be deleted. */
    NAMESPACE_PROTECTED(409, "Namespace protected"),
    MARK_NOT_RAISED(409, "High-water mark not raised"),
    /** The text is not an ID of the expected kind. */
    ID_INVALID(422, "Invalid ID"),
    PAGE_TOKEN_INVALID(422, "Invalid page token"),
    /** There is no leader, or no quorum responded in time. */
    NO_QUORUM(503, "No quorum"),
    /** This node's holding is used up, and no new one arrived before the deadline. */
    RANGE_EXHAUSTED(503, "Range exhausted"),
    /** This node's clock is too far from the majority's to be granted a window. */
    CLOCK_OUT_OF_BOUNDS(503, "Clock out of bounds"),
    /** Most voters' clocks have jumped ahead, and replicated time has not followed. */
    TIME_HELD(503, "Time held"),
    /** All worker numbers are within other processes' windows. */
    WORKERS_EXHAUSTED(503, "Workers exhausted"),
    /** The node is stopping. */
    DRAINING(503, "Draining"),
    /** The node is starting: forming, recovering or registering. */
    NOT_READY(503, "Not ready"),
    MEMBER_NOT_FOUND(404, "Member not found"),
    /** The member can't perform the requested operation. */
    MEMBER_UNFIT(409, "Member unfit"),
    /** The member can't perform the operation yet, because it is down or catching up. */
    MEMBER_NOT_READY(409, "Member not ready"),
    /** Another membership change is in progress, or happened first. */
    MEMBERSHIP_CONFLICT(409, "Membership conflict"),
    /** Too few reachable voters would remain. */
    QUORUM_AT_RISK(409, "Quorum at risk"),
    /** No other member would be serving. */
    LAST_SERVING_MEMBER(409, "Last serving member"),
    /** A requested snapshot is still being written. */
    SNAPSHOT_RUNNING(409, "Snapshot running"),
    /** The member could not write its snapshot. */
    SNAPSHOT_FAILED(503, "Snapshot failed"),
    /** There is no key to rotate, or no new master key to rotate to. */
    ENCRYPTION_CONFLICT(409, "Encryption conflict"),
    /** The archive's store can't be written, and the request depends on it. */
    ARCHIVE_UNAVAILABLE(503, "Archive unavailable"),
    /** A token is signed by a key that its issuer may have published since the last fetch. */
    TOKEN_KEY_PENDING(503, "Token key pending"),
    /** The state of the archive, or of its location, does not allow the change. */
    ARCHIVE_CONFLICT(409, "Archive conflict"),
    /** The backup could not be written. */
    BACKUP_FAILED(503, "Backup failed"),
    /**
     * Too many requests are already waiting on this node. Not 429, because the client has exceeded
     * no limit and another node may succeed.
     */
    OVERLOADED(503, "Overloaded"),
    /** Fewer values than requested remain below the rule's maximum. */
    SEQUENCE_EXHAUSTED(507, "Sequence exhausted"),
    /** The period of the date has not begun, or is already closed. */
    PERIOD_NOT_OPEN(409, "Period not open"),
    /** The timestamp of a snowflake layout, or of a kind, has run out of bits. */
    LAYOUT_EXHAUSTED(507, "Layout exhausted"),
    /** The replicated state is near its size limit. */
    STATE_FULL(507, "State full"),
    /** Too little disk space is left for more history. */
    DISK_FULL(507, "Disk full"),
    /** Every member must be upgraded first. */
    UNKNOWN_FEATURE(409, "Cluster not upgraded yet"),
    /** The operation requires a credential. */
    CREDENTIALS_REQUIRED(401, "Credentials required"),
    /** The credential is not valid. */
    CREDENTIALS_INVALID(401, "Invalid credentials"),
    /** The credential is valid but lacks the permission. */
    NOT_ALLOWED(403, "Not allowed"),
    KEY_NOT_FOUND(404, "Key not found"),
    /** A new secret would not work either. */
    KEY_EXPIRED(409, "Key expired"),
    /** Without this key, access could no longer be administered. */
    LAST_ROOT_KEY(409, "Last root key"),
    TENANT_NOT_FOUND(404, "Tenant not found"),
    /** The tenant still has keys or namespaces. */
    TENANT_IN_USE(409, "Tenant in use"),
    /** The tenant gets nothing new until it is resumed. */
    TENANT_SUSPENDED(403, "Tenant suspended"),
    /** A quota or limit is exhausted. */
    LIMIT_REACHED(429, "Limit reached"),
    /** The idempotency key was already used for a different request. */
    IDEMPOTENCY_KEY_REUSED(422, "Idempotency key reused"),
    /** The IDs of the namespace can't be replayed. */
    NOT_REPEATABLE(422, "Not repeatable"),
    /** The namespace issues IDs only to idempotent requests. */
    IDEMPOTENCY_KEY_REQUIRED(400, "Idempotency key required"),
    TRANSACTION_NOT_FOUND(404, "Transaction not found"),
    /** The transaction ended so long ago that it was deleted. */
    TRANSACTION_FORGOTTEN(410, "Transaction forgotten"),
    /** The transaction has already ended with a different outcome. */
    TRANSACTION_ENDED(409, "Transaction ended"),
    /** Open transactions have reserved capacity in the namespace. */
    TRANSACTIONS_OPEN(409, "Transactions open"),
    /** Another holder has the lease. */
    LEASE_HELD(409, "Lease held"),
    LEASE_NOT_FOUND(404, "Lease not found"),
    /** The event does not exist, or is no longer retained. */
    EVENT_NOT_FOUND(404, "Event not found"),
    /** No principal has that pseudonym. */
    PERSON_NOT_FOUND(404, "Person not found"),
    /** No document with that ref has a number. */
    REF_NOT_FOUND(404, "Reference not found"),
    /** The register has no document with that ID. */
    DOCUMENT_NOT_FOUND(404, "Document not found"),
    TOKEN_ISSUER_NOT_FOUND(404, "Token issuer not found"),
    /** The issuer's public keys can't be fetched, or are unusable. */
    ISSUER_KEYS_MISSING(422, "Issuer's keys missing"),
    COMPENSATION_NOT_FOUND(404, "Compensation not found"),
    /** The compensation's state does not allow the operation. */
    COMPENSATION_CONFLICT(409, "Compensation conflict"),
    /** No destination allows calls to that URL. */
    DESTINATION_NOT_ALLOWED(422, "Destination not allowed"),
    DESTINATION_NOT_FOUND(404, "Destination not found"),
    /** The namespace issues nothing until it is resumed after a restore. */
    NAMESPACE_HELD(409, "Namespace on hold"),
    /** The document or period is not after the rule's {@code closed_through}. */
    BOOKS_CLOSED(409, "Books closed"),
    /** The series is missing, malformed, or not printed by the template. */
    SERIES_INVALID(422, "Invalid series"),
    /** The namespace is chronological, and has a document with a later date. */
    DATE_OUT_OF_ORDER(409, "Date out of order"),
    /** The ref is also the ID of another document. */
    REF_AMBIGUOUS(409, "Ambiguous reference"),
    /** The document can only be cancelled together with the others of its transaction. */
    PART_OF_TRANSACTION(409, "Part of a transaction"),
    /** The ref belongs to a document of another series, or one that corrects another document. */
    REF_CONFLICT(409, "Reference conflict"),
    /** An imported row contradicts what the cluster has or may issue. */
    IMPORT_CONFLICT(409, "Import conflict");

    private final int status;
    private final String title;

    Code(int status, String title) {
      this.status = status;
      this.title = title;
    }

    /** Returns the HTTP status. */
    public int status() {
      return status;
    }

    public String title() {
      return title;
    }

    /** Returns the code as clients see it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
