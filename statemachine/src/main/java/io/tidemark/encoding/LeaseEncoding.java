package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;

/** Encodes the commands, outcomes and records of leases. */
final class LeaseEncoding {

  private static final int VERSION = 1;

  static final TableEncoding<NamespaceKey, LeaseRecord> LEASES =
      new TableEncoding<>(
          LeaseRecord.TABLE,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          LeaseEncoding::writeLease,
          LeaseEncoding::readLease);

  static final TableEncoding<LeaseEnd, OneRow> ENDS =
      new TableEncoding<>(
          LeaseEnd.TABLE,
          (out, key) -> {
            out.cluster().number(key.endMillis(), Long.BYTES);
            TableEncoding.writeNameKey(out, key.lease());
          },
          in -> new LeaseEnd(in.cluster().number(Long.BYTES), TableEncoding.readNameKey(in)),
          (out, row) -> out.array(1).number(VERSION).end(),
          in -> {
            in.open().version(VERSION);
            in.close();
            return OneRow.KEY;
          });

  static final TableEncoding<NamespaceKey, PoolRecord> POOLS =
      new TableEncoding<>(
          PoolRecord.TABLE,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          (out, pool) -> out.array(3).number(VERSION).number(pool.bits()).number(pool.used()).end(),
          in -> {
            in.open().version(VERSION);
            PoolRecord pool = new PoolRecord(in.smallNumber(), in.smallNumber());
            in.close();
            return pool;
          });

  static final TableEncoding<PoolNumberKey, PoolNumberRecord> NUMBERS =
      new TableEncoding<>(
          PoolNumberRecord.TABLE,
          (out, key) -> {
            TableEncoding.writeNameKey(out, key.pool());
            out.number(key.number(), Short.BYTES);
          },
          in -> new PoolNumberKey(TableEncoding.readNameKey(in), (int) in.number(Short.BYTES)),
          (out, number) ->
              out.array(4)
                  .number(VERSION)
                  .text(number.holder())
                  .item(number.window(), ValueEncoding::writeWindow)
                  .number(number.token())
                  .end(),
          in -> {
            in.open().version(VERSION);
            PoolNumberRecord number =
                new PoolNumberRecord(in.text(), ValueEncoding.readWindow(in), in.number());
            in.close();
            return number;
          });

  private LeaseEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, LeaseCommand command) {
    switch (command) {
      case LeaseCommand.Acquire c ->
          out.array(4).text("lease").text(c.lease().value()).text(c.holder()).number(c.ttlMillis());
      case LeaseCommand.Release c ->
          out.array(3).text("lease_release").text(c.lease().value()).number(c.token());
      case LeaseCommand.ClaimNumber c ->
          out.array(5 + WorkerRangeEncoding.items(c.workers()))
              .text("pool_claim")
              .text(c.pool().value())
              .text(c.holder())
              .number(c.bits())
              .number(c.ttlMillis())
              .item(c, (to, claim) -> WorkerRangeEncoding.append(to, claim.workers()));
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    return switch (type) {
      case "lease" ->
          new LeaseCommand.Acquire(new NamespaceName(in.text()), in.text(), in.number());
      case "lease_release" -> new LeaseCommand.Release(new NamespaceName(in.text()), in.number());
      case "pool_claim" ->
          new LeaseCommand.ClaimNumber(
              new NamespaceName(in.text()),
              in.text(),
              in.smallNumber(),
              in.number(),
              WorkerRangeEncoding.read(in));
      default -> new Command.Unrecognized(type);
    };
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, LeaseOutcome outcome) {
    switch (outcome) {
      case LeaseOutcome.Leased o ->
          out.array(4)
              .text("leased")
              .item(o.lease(), LeaseEncoding::writeLease)
              .flag(o.renewed())
              .number(o.leftMillis());
      case LeaseOutcome.Released o -> out.array(2).text("lease_released").flag(o.wasHeld());
      case LeaseOutcome.NumberClaimed o ->
          out.array(4)
              .text("pool_claimed")
              .number(o.number())
              .item(o.window(), ValueEncoding::writeWindow)
              .number(o.token());
    }
  }

  /** Reads the fields of an outcome of the given type. */
  static Outcome readOutcome(String type, CborReader in) {
    return switch (type) {
      case "leased" -> new LeaseOutcome.Leased(readLease(in), in.flag(), in.number());
      case "lease_released" -> new LeaseOutcome.Released(in.flag());
      case "pool_claimed" ->
          new LeaseOutcome.NumberClaimed(
              in.smallNumber(), ValueEncoding.readWindow(in), in.number());
      default -> throw UnsupportedVersionException.ofWord("outcome", type);
    };
  }

  private static void writeLease(CborWriter out, LeaseRecord lease) {
    out.array(4)
        .number(VERSION)
        .text(lease.holder())
        .number(lease.token())
        .number(lease.endMillis())
        .end();
  }

  private static LeaseRecord readLease(CborReader in) {
    in.open().version(VERSION);
    LeaseRecord lease = new LeaseRecord(in.text(), in.number(), in.number());
    in.close();
    return lease;
  }
}
