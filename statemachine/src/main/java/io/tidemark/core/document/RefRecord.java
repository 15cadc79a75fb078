package io.tidemark.core.document;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;

/**
 * A document that has a ref, was numbered with an idempotency key, or was imported.
 *
 * @param ref the caller's name for the document; empty if it has none, or after erasure
 * @param label the period of the number
 * @param period the start and end of that period; {@link TimeWindow#EMPTY} without reset
 * @param value the first value; 0 unless the namespace is a sequence
 * @param boundMillis the replicated time at which the number was assigned
 * @param epoch the cluster's epoch at that time; some templates print it
 */
public record RefRecord(
    String ref,
    PeriodLabel label,
    TimeWindow period,
    long value,
    long boundMillis,
    long epoch,
    DocumentDetails details,
    RegisterEntry entry) {

  /** Where these records are stored. */
  public static final TableId<RefKey, RefRecord> TABLE =
      new TableId<>("refs", 22, FeatureLevel.IDEMPOTENCY, 20_000_000);

  public boolean isCancelled() {
    return entry.cancelReason() != null;
  }

  /** Returns the values of a sequence's document. */
  public IdRange range(SequenceRule rule) {
    return new IdRange(value, value + entry.count() * rule.step(), rule.step());
  }

  /** Returns a copy with the ref erased. */
  RefRecord withoutName() {
    return new RefRecord("", label, period, value, boundMillis, epoch, details, entry);
  }

  RefRecord withEntry(RegisterEntry other) {
    return new RefRecord(ref, label, period, value, boundMillis, epoch, details, other);
  }

  /** Returns a record for some of the values of a sequence's document that is not cancelled. */
  RefRecord part(IdRange values) {
    RegisterEntry part =
        RegisterEntry.of((int) values.count(), "", entry.transaction(), entry.by());
    return new RefRecord(ref, label, period, values.first(), boundMillis, epoch, details, part);
  }

  RefRecord amended(String otherRef, DocumentDetails otherDetails, String reason) {
    RegisterEntry next = isCancelled() ? entry.cancelled(reason, entry.cancellation()) : entry;
    return new RefRecord(otherRef, label, period, value, boundMillis, epoch, otherDetails, next);
  }
}
