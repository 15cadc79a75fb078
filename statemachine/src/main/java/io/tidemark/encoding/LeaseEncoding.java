package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.NAME;
import static io.tidemark.encoding.ValueEncoding.NO_FIELDS;
import static io.tidemark.encoding.ValueEncoding.WINDOW;
import static io.tidemark.encoding.ValueEncoding.WORKER_RANGE;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.lease.LeaseCommand.Acquire;
import io.tidemark.core.lease.LeaseCommand.ClaimNumber;
import io.tidemark.core.lease.LeaseCommand.Release;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.LeaseOutcome.Leased;
import io.tidemark.core.lease.LeaseOutcome.NumberClaimed;
import io.tidemark.core.lease.LeaseOutcome.Released;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.NamespaceKey;

/** Encodes the commands, outcomes and records of leases. */
final class LeaseEncoding {

  private static final Codec<LeaseRecord> LEASE =
      versioned(f ->
          new LeaseRecord(
              f.text(LeaseRecord::holder),
              f.number(LeaseRecord::token),
              f.number(LeaseRecord::endMillis)));

  static final TableEncoding<NamespaceKey, LeaseRecord> LEASES =
      new TableEncoding<>(LeaseRecord.TABLE, RowKeys.NAMESPACE, LEASE);

  static final TableEncoding<LeaseEnd, OneRow> ENDS =
      new TableEncoding<>(LeaseEnd.TABLE, RowKeys.LEASE_END, NO_FIELDS);

  static final TableEncoding<NamespaceKey, PoolRecord> POOLS =
      new TableEncoding<>(
          PoolRecord.TABLE,
          RowKeys.NAMESPACE,
          versioned(f ->
              new PoolRecord(
                  f.integer(PoolRecord::bits),
                  f.integer(PoolRecord::used),
                  f.ifPresent(WORKER_RANGE, PoolRecord::workers))));

  static final TableEncoding<PoolNumberKey, PoolNumberRecord> NUMBERS =
      new TableEncoding<>(
          PoolNumberRecord.TABLE,
          RowKeys.POOL_NUMBER,
          versioned(f ->
              new PoolNumberRecord(
                  f.text(PoolNumberRecord::holder),
                  f.field(WINDOW, PoolNumberRecord::window),
                  f.number(PoolNumberRecord::token))));

  private LeaseEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "lease",
        Acquire.class,
        f ->
            new Acquire(
                f.field(NAME, Acquire::lease),
                f.text(Acquire::holder),
                f.number(Acquire::ttlMillis)));
    union.add(
        "lease_release",
        Release.class,
        f -> new Release(f.field(NAME, Release::lease), f.number(Release::token)));
    union.add(
        "pool_claim",
        ClaimNumber.class,
        f ->
            new ClaimNumber(
                f.field(NAME, ClaimNumber::pool),
                f.text(ClaimNumber::holder),
                f.integer(ClaimNumber::bits),
                f.number(ClaimNumber::ttlMillis),
                f.ifPresent(WORKER_RANGE, ClaimNumber::workers)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "leased",
        Leased.class,
        f ->
            new Leased(
                f.field(LEASE, Leased::lease),
                f.flag(Leased::renewed),
                f.number(Leased::leftMillis)));
    union.add("lease_released", Released.class, f -> new Released(f.flag(Released::wasHeld)));
    union.add(
        "pool_claimed",
        NumberClaimed.class,
        f ->
            new NumberClaimed(
                f.integer(NumberClaimed::number),
                f.field(WINDOW, NumberClaimed::window),
                f.number(NumberClaimed::token),
                f.optional(Codec.FLAG, NumberClaimed::keptWorkers, false)));
  }
}
