package io.tidemark.node.log.counter;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.store.ScratchTables;
import org.jspecify.annotations.Nullable;

/**
 * What the applied state says about one line.
 *
 * @param index of the last applied entry. Nothing here changes until the next one
 * @param mark its high-water mark; 0 if it has not started
 * @param open its namespace, if the leader may issue the line's values from memory now
 * @param closedFor why it may not, if so
 * @param showsRanges whether the cluster's lines {@linkplain LineRecord#showsRangeOf show} the
 *     leader's ranges
 * @param hidesRange whether other nodes take the mark for the next value
 */
record LineState(
    long index,
    long mark,
    long replicatedMillis,
    @Nullable NamespaceRecord open,
    @Nullable CounterReason closedFor,
    boolean showsRanges,
    boolean hidesRange) {

  static LineState read(View view, NamespaceKey key, PeriodLabel label) {
    ClusterRecord cluster = view.cluster();
    NamespaceRecord namespace = view.table(NamespaceRecord.TABLE).get(key);
    LineRecord line =
        namespace == null
            ? null
            : view.table(LineRecord.TABLE)
                .get(new LineKey(key.tenant(), namespace.number(), label));
    boolean showsRanges = cluster.featureLevel() >= FeatureLevel.DIRECT_INCREMENTS;
    CounterReason closedFor =
        namespace == null ? CounterReason.CLOSED : whyClosed(view, namespace, label, line);
    return new LineState(
        cluster.applied().index(),
        line == null ? 0 : line.highWaterMark(),
        cluster.replicatedTimeMillis(),
        closedFor == null ? namespace : null,
        closedFor,
        showsRanges,
        showsRanges && (line == null || !line.showsRangeOf(cluster.applied().term())));
  }

  private static @Nullable CounterReason whyClosed(
      View view, NamespaceRecord namespace, PeriodLabel label, @Nullable LineRecord line) {
    SequenceRule rule = namespace.rule().sequence();
    ArchiveRecord archive = ArchiveRecord.of(view);
    if (rule == null ? !isOfTimestamps(namespace) : !OrderedCounters.cover(rule)) {
      return CounterReason.RULE;
    }
    if (archive != null && archive.isGated()) {
      return CounterReason.ARCHIVE_SYNC;
    }
    return line == null || ReplicatedState.mayIssue(new ScratchTables(view), namespace, label, line)
        ? null
        : CounterReason.CLOSED;
  }

  static boolean isOfTimestamps(NamespaceRecord namespace) {
    return namespace.rule().kind() == Kind.TIMESTAMP;
  }

  /** Returns why the request can't be served from memory, or null. */
  @Nullable CounterReason refusalOf(CounterRequest.Take take) {
    if (open == null) {
      return closedFor;
    }
    return open.issuesAs(take.generation()) && isOfTimestamps(open) == take.isStamped()
        ? null
        : CounterReason.RULE_CHANGED;
  }

  /** Returns how many values a reservation could still get. */
  static long valuesLeft(View view, NamespaceRecord namespace, long mark) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    return rule.bounded("", view.cluster().epoch()).remainingFrom(Math.max(mark, rule.start()))
        - Lines.reservedCapacity(view, namespace, "");
  }
}
