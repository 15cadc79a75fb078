package io.tidemark.node.namespace;

import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds when this cluster issued a value of a line for a document.
 *
 * <p>The register doesn't mark imported documents, but the audit log has their values. Searching it
 * takes some twenty reads, so that is done only for a document that is recent, or that has the same
 * time as a neighbor, as all rows of one import do.
 */
final class IssueTimes {

  /** Few entries of the log hold this many requests for one line, so it indicates an import. */
  private static final int LONG_RUN = 100;

  private final ImportEvents imports;
  private final View view;
  private final NamespaceRecord namespace;
  private final LineKey line;
  private final long step;

  IssueTimes(View view, ImportEvents imports, NamespaceRecord namespace, LineKey line, long step) {
    this.imports = imports;
    this.view = view;
    this.namespace = namespace;
    this.line = line;
    this.step = step;
  }

  /** Returns the replicated time; empty if the value was imported or the register lacks it. */
  OptionalLong of(long value) {
    RefRecord record = recordOf(value);
    if (record != null) {
      return isImported(record) ? OptionalLong.empty() : OptionalLong.of(record.boundMillis());
    }
    TransactionRecord transaction = TransactionOfValues.of(view, line, value);
    if (transaction == null) {
      return OptionalLong.empty();
    }
    boolean atCommit =
        transaction.hasDocuments()
            && transaction.items().stream()
                .noneMatch(item -> item.early() && item.namespace().equals(namespace.name()));
    return OptionalLong.of(
        atCommit ? transaction.committed().millis() : transaction.opening().millis());
  }

  private @Nullable RefRecord recordOf(long value) {
    RefKey key = value < 0 ? null : RefRecords.keyOfValue(view, namespace, line, value);
    return key == null ? null : RefRecords.stored(view, key);
  }

  private boolean isImported(RefRecord record) {
    if (!namespace.isGapless() || record.entry().count() > 1) {
      return false;
    }
    if (!record.entry().transaction().isEmpty()) {
      return true;
    }
    boolean recent =
        view.cluster().replicatedTimeMillis() - record.boundMillis() < LineDemand.RECENT_MILLIS;
    if (!recent && !sharesItsTime(record, 1)) {
      return false;
    }
    if (imports.areGone(record.boundMillis())) {
      return true;
    }
    ImportEvents.Span span = imports.around(record.boundMillis());
    return span.covers(namespace, record.value())
        || (!span.complete() && sharesItsTime(record, LONG_RUN));
  }

  private boolean sharesItsTime(RefRecord record, long distance) {
    return LongStream.of(-distance, distance)
        .mapToObj(offset -> recordOf(record.value() + offset * step))
        .anyMatch(other -> other != null && other.boundMillis() == record.boundMillis());
  }
}
