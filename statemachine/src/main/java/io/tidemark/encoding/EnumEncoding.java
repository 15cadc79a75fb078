package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.TEXT;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Role;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRecord.RestoreMark;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.layout.UuidRendering;
import io.tidemark.period.Reset;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** The stored names of enum constants, which are independent of their Java names. */
final class EnumEncoding {

  static final Codec<Kind> KIND =
      named(
          "kind",
          Kind.values(),
          kind ->
              switch (kind) {
                case UUID7 -> "uuid7";
                case UUID4 -> "uuid4";
                case ULID -> "ulid";
                case SNOWFLAKE -> "snowflake";
                case SEQUENCE -> "sequence";
                case SNOWFLAKE53 -> "snowflake53";
                case TYPEID -> "typeid";
                case KSUID -> "ksuid";
                case NANOID -> "nanoid";
                case OBJECTID -> "objectid";
                case TIMESTAMP -> "timestamp";
              });

  static final Codec<UuidRendering> RENDERING =
      named(
          "rendering",
          UuidRendering.values(),
          rendering ->
              switch (rendering) {
                case CANONICAL -> "canonical";
                case NO_DASHES -> "no_dashes";
                case UPPER_CASE -> "upper_case";
                case BASE58 -> "base58";
                case URN -> "urn";
              });

  static final Codec<FieldOrder> ORDER =
      named(
          "order of fields",
          FieldOrder.values(),
          order ->
              switch (order) {
                case TIME_WORKER_SEQUENCE -> "time_worker_sequence";
                case TIME_SEQUENCE_WORKER -> "time_sequence_worker";
              });

  static final Codec<SequenceMode> MODE =
      named(
          "mode",
          SequenceMode.values(),
          mode ->
              switch (mode) {
                case RANGE -> "range";
                case MONOTONIC -> "monotonic";
                case GAPLESS -> "gapless";
              });

  static final Codec<TransactionState> TRANSACTION =
      named(
          "state of a transaction",
          TransactionState.values(),
          state ->
              switch (state) {
                case OPEN -> "open";
                case COMMITTED -> "committed";
                case VOIDED -> "voided";
                case EXPIRED -> "expired";
                case CANCELLED -> "cancelled";
                case UNKNOWN -> "unknown";
              });

  static final Codec<CompensationState> COMPENSATION =
      named(
          "state of a compensation",
          CompensationState.values(),
          state ->
              switch (state) {
                case WAITING -> "waiting";
                case PENDING -> "pending";
                case DONE -> "done";
                case DEAD -> "dead";
                case DISMISSED -> "dismissed";
              });

  static final Codec<GapRecord.Cause> GAP =
      named(
          "cause of a gap",
          GapRecord.Cause.values(),
          cause ->
              switch (cause) {
                case OPEN -> "open";
                case VOIDED -> "voided";
                case EXPIRED -> "expired";
                case CANCELLED -> "cancelled";
                case RAISED -> "raised";
                case RESTORED -> "restored";
                case EXTERNAL -> "external";
                case NOT_IMPORTED -> "not_imported";
              });

  static final Codec<TransactionRecord.Origin> ORIGIN =
      named(
          "origin of a transaction",
          TransactionRecord.Origin.values(),
          origin ->
              switch (origin) {
                case OPENED -> "opened";
                case SHARED -> "shared";
                case EARLY_VOID -> "early_void";
                case IMPORTED -> "imported";
              });

  static final Codec<ImportRow.State> IMPORT_STATE =
      named(
          "state of an imported document",
          ImportRow.State.values(),
          state ->
              switch (state) {
                case UNSTATED -> "unstated";
                case ISSUED -> "issued";
                case CANCELLED -> "cancelled";
              });

  static final Codec<Reset> RESET =
      named(
          "reset",
          Reset.values(),
          reset ->
              switch (reset) {
                case NONE -> "none";
                case HOURLY -> "hourly";
                case DAILY -> "daily";
                case WEEKLY -> "weekly";
                case MONTHLY -> "monthly";
                case QUARTERLY -> "quarterly";
                case YEARLY -> "yearly";
              });

  static final Codec<AccessMode> ACCESS =
      named(
          "access mode",
          AccessMode.values(),
          mode ->
              switch (mode) {
                case OFF -> "off";
                case REPORT -> "report";
                case ENFORCE -> "enforce";
              });

  static final Codec<Role> ROLE =
      named(
          "role",
          Role.values(),
          role ->
              switch (role) {
                case ROOT -> "root";
                case OPERATOR -> "operator";
                case ADMIN -> "admin";
                case ISSUER -> "issuer";
                case READER -> "reader";
                case AUDITOR -> "auditor";
                case MONITOR -> "monitor";
                case CLUSTER_AUDITOR -> "cluster-auditor";
                case BACKUP -> "backup";
                case COUNTER -> "counter";
                case CONFIG_READER -> "config-reader";
                case CONFIG_WRITER -> "config-writer";
              });

  static final Codec<ArchiveMode> ARCHIVE_MODE =
      named(
          "archive mode",
          ArchiveMode.values(),
          mode ->
              switch (mode) {
                case OFF -> "off";
                case ASYNC -> "async";
                case SYNC -> "sync";
              });

  static final Codec<RestoreMark> RESTORE_MARK =
      named(
          "restore mark",
          RestoreMark.values(),
          mark ->
              switch (mark) {
                case NONE -> "none";
                case INEXACT -> "inexact";
                case EXACT -> "exact";
              });

  static final Codec<SeriesCommand.IfPresent> IF_PRESENT =
      named(
          "treatment of an existing series",
          SeriesCommand.IfPresent.values(),
          treatment ->
              switch (treatment) {
                case KEEP -> "keep";
                case REFUSE -> "refuse";
                case RAISE -> "raise";
              });

  static final Codec<LineCommand.Route> ROUTE =
      named(
          "route of a reservation",
          LineCommand.Route.values(),
          route ->
              switch (route) {
                case ANY -> "any";
                case DIRECT -> "direct";
                case LEADER -> "leader";
              });

  static final Codec<RejectionReason> REASON =
      named(
          "rejection reason",
          RejectionReason.values(),
          reason ->
              switch (reason) {
                case UNKNOWN_FEATURE -> "unknown_feature";
                case NAMESPACE_HELD -> "namespace_held";
                case SERIES_INVALID -> "series_invalid";
                case DATE_OUT_OF_ORDER -> "date_out_of_order";
                case REF_NOT_FOUND -> "ref_not_found";
                case REF_CONFLICT -> "ref_conflict";
                case IMPORT_CONFLICT -> "import_conflict";
                case DOCUMENT_NOT_FOUND -> "document_not_found";
                case PART_OF_TRANSACTION -> "part_of_transaction";
                case NOT_A_GAP -> "not_a_gap";
                case SUPERSEDED_INCARNATION -> "superseded_incarnation";
                case NOT_A_MEMBER -> "not_a_member";
                case BAD_COMMAND -> "bad_command";
                case NAMESPACE_NOT_FOUND -> "namespace_not_found";
                case STALE_GENERATION -> "stale_generation";
                case WRONG_KIND -> "wrong_kind";
                case SEQUENCE_EXHAUSTED -> "sequence_exhausted";
                case RULE_FROZEN -> "rule_frozen";
                case RULE_INVALID -> "rule_invalid";
                case PRECONDITION_FAILED -> "precondition_failed";
                case DEFAULT_NAMESPACE -> "default_namespace";
                case MARK_NOT_RAISED -> "mark_not_raised";
                case WINDOW_CONFLICT -> "window_conflict";
                case CLOCK_OUT_OF_BOUNDS -> "clock_out_of_bounds";
                case NO_WORKER_FREE -> "no_worker_free";
                case TIME_HELD -> "time_held";
                case BOOKS_CLOSED -> "books_closed";
                case NOT_OWNER -> "not_owner";
                case STATE_FULL -> "state_full";
                case INCARNATIONS_EXHAUSTED -> "incarnations_exhausted";
                case NOT_ALLOWED -> "not_allowed";
                case KEY_NOT_FOUND -> "key_not_found";
                case LAST_ROOT_KEY -> "last_root_key";
                case TENANT_NOT_FOUND -> "tenant_not_found";
                case TENANT_IN_USE -> "tenant_in_use";
                case TENANT_SUSPENDED -> "tenant_suspended";
                case HELD_BY_LEADER -> "held_by_leader";
                case LIMIT_REACHED -> "limit_reached";
                case KEY_REUSED -> "key_reused";
                case NOT_REPEATABLE -> "not_repeatable";
                case KEY_REQUIRED -> "key_required";
                case TRANSACTION_NOT_FOUND -> "transaction_not_found";
                case TRANSACTION_ENDED -> "transaction_ended";
                case NUMBERS_PROMISED -> "numbers_promised";
                case LEASE_HELD -> "lease_held";
                case PERSON_NOT_FOUND -> "person_not_found";
                case TOKEN_ISSUER_NOT_FOUND -> "token_issuer_not_found";
                case COMPENSATION_NOT_FOUND -> "compensation_not_found";
                case COMPENSATION_CONFLICT -> "compensation_conflict";
                case DESTINATION_NOT_ALLOWED -> "destination_not_allowed";
                case DESTINATION_NOT_FOUND -> "destination_not_found";
              });

  private EnumEncoding() {}

  private static <E> Codec<E> named(String what, E[] values, Function<E, String> nameOf) {
    Map<String, E> byName = new HashMap<>();
    for (E value : values) {
      if (byName.put(nameOf.apply(value), value) != null) {
        throw new IllegalStateException("duplicate stored name: " + value);
      }
    }
    return TEXT.map(
        name -> {
          E value = byName.get(name);
          if (value == null) {
            throw UnsupportedVersionException.ofWord(what, name);
          }
          return value;
        },
        nameOf);
  }
}
