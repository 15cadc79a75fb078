package io.tidemark.encoding;

import static io.tidemark.encoding.RowKeyCodec.clusterWide;
import static io.tidemark.encoding.RowKeyCodec.concat;
import static io.tidemark.encoding.RowKeyCodec.unsigned;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.KeyOfTenant;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.document.IdKey;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.ReservedKey;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.register.SweepKey;
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.transaction.OpenDateKey;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;

/** The keys of the tables. */
final class RowKeys {

  static final RowKeyCodec<String> ASCII =
      new RowKeyCodec<>(RowKeyWriter::text, RowKeyReader::text);
  private static final RowKeyCodec<Long> LONG = unsigned(Long.BYTES);
  private static final RowKeyCodec<Boolean> BOOLEAN =
      integer(1).map(RowKeys::toBoolean, set -> set ? 1 : 0);
  private static final RowKeyCodec<RequestHash> HASH =
      ASCII.map(RequestHash::new, RequestHash::hex);
  private static final RowKeyCodec<NamespaceName> NAME =
      ASCII.map(NamespaceName::new, NamespaceName::value);
  private static final RowKeyCodec<PeriodLabel> LABEL =
      ASCII.map(PeriodLabel::new, PeriodLabel::value);
  private static final RowKeyCodec<WorkerClass> WORKER_CLASS =
      concat(
          WorkerClass::new,
          integer(2).of(WorkerClass::timeUnitMillis),
          integer(1).of(WorkerClass::workerBits));

  static final RowKeyCodec<TenantId> TENANT = ASCII.map(TenantId::new, TenantId::value);
  static final RowKeyCodec<NamespaceKey> NAMESPACE =
      concat(NamespaceKey::new, TENANT.of(NamespaceKey::tenant), NAME.of(NamespaceKey::name));
  static final RowKeyCodec<LineKey> LINE =
      concat(
          LineKey::new,
          TENANT.of(LineKey::tenant),
          LONG.of(LineKey::namespaceNumber),
          LABEL.of(LineKey::label));
  static final RowKeyCodec<RangeKey> RANGE =
      concat(RangeKey::new, LINE.of(RangeKey::line), LONG.of(RangeKey::first));
  static final RowKeyCodec<RefKey> REF =
      concat(
          RefKey::new,
          TENANT.of(RefKey::tenant),
          LONG.of(RefKey::namespaceNumber),
          HASH.of(RefKey::ref));
  static final RowKeyCodec<SeriesKey> SERIES =
      concat(
          SeriesKey::new,
          TENANT.of(SeriesKey::tenant),
          LONG.of(SeriesKey::namespaceNumber),
          HASH.of(SeriesKey::series));
  static final RowKeyCodec<IdKey> ID =
      concat(
          IdKey::new,
          TENANT.of(IdKey::tenant),
          HASH.of(IdKey::id),
          LONG.of(IdKey::namespaceNumber));
  static final RowKeyCodec<IdempotencyRecordKey> REQUEST =
      concat(
          IdempotencyRecordKey::new,
          TENANT.of(IdempotencyRecordKey::tenant),
          HASH.of(IdempotencyRecordKey::request));
  static final RowKeyCodec<TransactionKey> TRANSACTION =
      concat(TransactionKey::new, TENANT.of(TransactionKey::tenant), ASCII.of(TransactionKey::id));
  static final RowKeyCodec<CompensationKey> COMPENSATION =
      concat(
          CompensationKey::new,
          TENANT.of(CompensationKey::tenant),
          ASCII.of(CompensationKey::saga),
          integer(1).of(CompensationKey::step));
  static final RowKeyCodec<DailyUsage.Key> USAGE =
      concat(
          DailyUsage.Key::new,
          TENANT.of(DailyUsage.Key::tenant),
          integer(1).of(DailyUsage.Key::slot));
  static final RowKeyCodec<PoolNumberKey> POOL_NUMBER =
      concat(
          PoolNumberKey::new,
          NAMESPACE.of(PoolNumberKey::pool),
          integer(2).of(PoolNumberKey::number));

  static final RowKeyCodec<OneRow> ONE_ROW =
      clusterWide(new RowKeyCodec<>((_, _) -> {}, _ -> OneRow.KEY));
  static final RowKeyCodec<Long> CLUSTER_NUMBER = clusterWide(LONG);
  static final RowKeyCodec<String> CLUSTER_NAME = clusterWide(ASCII);
  static final RowKeyCodec<AccessKeyId> KEY_ID =
      CLUSTER_NAME.map(AccessKeyId::new, AccessKeyId::value);
  static final RowKeyCodec<KeyOfTenant> KEY_OF_TENANT =
      concat(
          KeyOfTenant::new,
          TENANT.of(KeyOfTenant::tenant),
          ASCII.map(AccessKeyId::new, AccessKeyId::value).of(KeyOfTenant::id));
  static final RowKeyCodec<TokenIssuerName> TOKEN_ISSUER =
      CLUSTER_NAME.map(TokenIssuerName::new, TokenIssuerName::value);
  static final RowKeyCodec<IncarnationNumber> INCARNATION =
      clusterWide(unsigned(4).map(IncarnationNumber::new, IncarnationNumber::value));
  static final RowKeyCodec<WorkerKey> WORKER =
      clusterWide(
          concat(
              WorkerKey::new,
              WORKER_CLASS.of(WorkerKey::workerClass),
              integer(4).of(WorkerKey::number)));
  static final RowKeyCodec<TransactionDeadline> DEADLINE =
      clusterWide(
          concat(
              TransactionDeadline::new,
              BOOLEAN.of(TransactionDeadline::over),
              LONG.of(TransactionDeadline::endMillis),
              TRANSACTION.of(TransactionDeadline::transaction)));
  static final RowKeyCodec<CompensationTurn> TURN =
      clusterWide(
          concat(
              CompensationTurn::new,
              LONG.of(CompensationTurn::dueMillis),
              COMPENSATION.of(CompensationTurn::compensation)));
  static final RowKeyCodec<LeaseEnd> LEASE_END =
      clusterWide(
          concat(LeaseEnd::new, LONG.of(LeaseEnd::endMillis), NAMESPACE.of(LeaseEnd::lease)));
  static final RowKeyCodec<ReservedKey> RESERVED =
      clusterWide(
          concat(
              ReservedKey::new,
              unsigned(4).of(ReservedKey::minute),
              LINE.of(ReservedKey::line),
              ASCII.of(ReservedKey::by)));
  static final RowKeyCodec<OpenDateKey> OPEN_DATE =
      concat(
          OpenDateKey::new,
          NAMESPACE.of(OpenDateKey::namespace),
          BOOLEAN.of(OpenDateKey::dated),
          LONG.of(OpenDateKey::time));
  static final RowKeyCodec<SweepKey> SWEEP =
      clusterWide(
          concat(SweepKey::new, LONG.of(SweepKey::dueMillis), NAMESPACE.of(SweepKey::namespace)));

  private RowKeys() {}

  private static RowKeyCodec<Integer> integer(int bytes) {
    return unsigned(bytes).map(Long::intValue, Integer::longValue);
  }

  private static boolean toBoolean(int stored) {
    if (stored != 0 && stored != 1) {
      throw new IllegalArgumentException("%d is not a boolean".formatted(stored));
    }
    return stored == 1;
  }
}
