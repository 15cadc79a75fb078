package io.tidemark.http.problem;

import io.tidemark.node.service.request.Problem;
import java.util.Locale;

/**
 * An RFC 9457 problem type.
 *
 * @param code stable, in snake_case
 * @param status the HTTP status
 * @param title the same for every problem of this type
 */
public record ProblemType(String code, int status, String title) {

  /**
   * Returns the problem type for a node's error code. This is the only mapping to HTTP statuses.
   */
  public static ProblemType of(Problem.Code code) {
    return switch (code) {
      case NAMESPACE_NOT_FOUND -> named(code.name(), 404, "Namespace not found");
      case MEMBER_NOT_FOUND -> named(code.name(), 404, "Member not found");
      case MEMBER_UNFIT -> named(code.name(), 409, "Member unfit");
      case MEMBER_NOT_READY -> named(code.name(), 409, "Member not ready");
      case MEMBERSHIP_CONFLICT -> named(code.name(), 409, "Membership conflict");
      case ENCRYPTION_CONFLICT -> named(code.name(), 409, "Encryption conflict");
      case QUORUM_AT_RISK -> named(code.name(), 409, "Quorum at risk");
      case LAST_SERVING_MEMBER -> named(code.name(), 409, "Last serving member");
      case SNAPSHOT_RUNNING -> named(code.name(), 409, "Snapshot running");
      case RULE_FROZEN -> named(code.name(), 409, "Rule frozen");
      case MARK_NOT_RAISED -> named(code.name(), 409, "High-water mark not raised");
      case PERIOD_NOT_OPEN -> named(code.name(), 409, "Period not open");
      case NAMESPACE_PROTECTED -> named(code.name(), 409, "Namespace protected");
      case UNKNOWN_FEATURE -> named(code.name(), 409, "Cluster not upgraded yet");
      case PRECONDITION_FAILED -> named(code.name(), 412, "Precondition failed");
      case RULE_INVALID -> named(code.name(), 422, "Invalid rule");
      case WRONG_KIND -> named(code.name(), 422, "Wrong kind");
      case ID_INVALID -> named(code.name(), 422, "Invalid ID");
      case PAGE_TOKEN_INVALID -> named(code.name(), 422, "Invalid page token");
      case CREDENTIALS_REQUIRED -> named(code.name(), 401, "Credentials required");
      case CREDENTIALS_INVALID -> named(code.name(), 401, "Invalid credentials");
      case NOT_ALLOWED -> named(code.name(), 403, "Not allowed");
      case KEY_NOT_FOUND -> named(code.name(), 404, "Key not found");
      case TENANT_NOT_FOUND -> named(code.name(), 404, "Tenant not found");
      case LAST_ROOT_KEY -> named(code.name(), 409, "Last root key");
      case TENANT_IN_USE -> named(code.name(), 409, "Tenant in use");
      case TOKEN_ISSUER_NOT_FOUND -> named(code.name(), 404, "Token issuer not found");
      case ISSUER_KEYS_MISSING -> named(code.name(), 422, "Issuer's keys missing");
      case LIMIT_REACHED -> named(code.name(), 429, "Limit reached");
      case REF_NOT_FOUND -> named(code.name(), 404, "Reference not found");
      case IDEMPOTENCY_KEY_REUSED -> named(code.name(), 422, "Idempotency key reused");
      case NOT_REPEATABLE -> named(code.name(), 422, "Not repeatable");
      case IDEMPOTENCY_KEY_REQUIRED -> named(code.name(), 400, "Idempotency key required");
      case TRANSACTION_NOT_FOUND -> named(code.name(), 404, "Transaction not found");
      case TRANSACTION_FORGOTTEN -> named(code.name(), 410, "Transaction forgotten");
      case TRANSACTION_ENDED -> named(code.name(), 409, "Transaction ended");
      case NAMESPACE_HELD -> named(code.name(), 409, "Namespace on hold");
      case SERIES_INVALID -> named(code.name(), 422, "Invalid series");
      case DATE_OUT_OF_ORDER -> named(code.name(), 409, "Date out of order");
      case REF_CONFLICT -> named(code.name(), 409, "Reference in another series");
      case IMPORT_CONFLICT -> named(code.name(), 409, "Import conflict");
      case TRANSACTIONS_OPEN -> named(code.name(), 409, "Transactions open");
      case LEASE_HELD -> named(code.name(), 409, "Lease held");
      case LEASE_NOT_FOUND -> named(code.name(), 404, "Lease not found");
      case PERSON_NOT_FOUND -> named(code.name(), 404, "Person not found");
      case EVENT_NOT_FOUND -> named(code.name(), 404, "Event not found");
      case COMPENSATION_NOT_FOUND -> named(code.name(), 404, "Compensation not found");
      case COMPENSATION_CONFLICT -> named(code.name(), 409, "Compensation conflict");
      case DESTINATION_NOT_ALLOWED -> named(code.name(), 422, "Destination not allowed");
      case DESTINATION_NOT_FOUND -> named(code.name(), 404, "Destination not found");
      case NO_QUORUM -> named(code.name(), 503, "No quorum");
      case RANGE_EXHAUSTED -> named(code.name(), 503, "Range exhausted");
      case CLOCK_OUT_OF_BOUNDS -> named(code.name(), 503, "Clock out of bounds");
      case WORKERS_EXHAUSTED -> named(code.name(), 503, "Workers exhausted");
      case DRAINING -> named(code.name(), 503, "Draining");
      case NOT_READY -> named(code.name(), 503, "Not ready");
      case SNAPSHOT_FAILED -> named(code.name(), 503, "Snapshot failed");
      case BACKUP_FAILED -> named(code.name(), 503, "Backup failed");
      // Not 429: the node is busy, the client has not exceeded a limit, and another node may
      // succeed.
      case OVERLOADED -> named(code.name(), 503, "Overloaded");
      case SEQUENCE_EXHAUSTED -> named(code.name(), 507, "Sequence exhausted");
      case LAYOUT_EXHAUSTED -> named(code.name(), 507, "Layout exhausted");
      case STATE_FULL -> named(code.name(), 507, "State full");
      case DISK_FULL -> named(code.name(), 507, "Disk full");
    };
  }

  static ProblemType named(String name, int status, String title) {
    return new ProblemType(name.toLowerCase(Locale.ROOT), status, title);
  }

  /**
   * Returns the {@code type} member: an identifier, not a link, that is stable across nodes and
   * versions.
   */
  String uri() {
    return "urn:tidemark:problem:" + code;
  }
}
