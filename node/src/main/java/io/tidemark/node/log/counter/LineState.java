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
 * @param showsRanges whether the cluster's lines {@linkplain LineRecord#showsRangeOf show} the
 *     leader's ranges
 * @param hidesRange whether other nodes take the mark for the next value
 */
record LineState(
    long index,
    long mark,
    long replicatedMillis,
    @Nullable NamespaceRecord open,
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
    return new LineState(
        cluster.applied().index(),
        line == null ? 0 : line.highWaterMark(),
        cluster.replicatedTimeMillis(),
        namespace != null && isOpen(view, namespace, label, line) ? namespace : null,
        showsRanges,
        showsRanges && (line == null || !line.showsRangeOf(cluster.applied().term())));
  }

  private static boolean isOpen(
      View view, NamespaceRecord namespace, PeriodLabel label, @Nullable LineRecord line) {
    SequenceRule rule = namespace.rule().sequence();
    ArchiveRecord archive = ArchiveRecord.of(view);
    return (rule == null ? isOfTimestamps(namespace) : OrderedCounters.cover(rule))
        && (archive == null || !archive.isGated())
        && (line == null
            || ReplicatedState.mayIssue(new ScratchTables(view), namespace, label, line));
  }

  static boolean isOfTimestamps(NamespaceRecord namespace) {
    return namespace.rule().kind() == Kind.TIMESTAMP;
  }

  /** Returns whether values of the request's kind, and generation of the rule, may be issued. */
  boolean isOpenTo(CounterRequest.Take take) {
    return open != null
        && open.issuesAs(take.generation())
        && isOfTimestamps(open) == take.isStamped();
  }

  /** Returns how many values a reservation could still get. */
  static long valuesLeft(View view, NamespaceRecord namespace, long mark) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    return rule.bounded("", view.cluster().epoch()).remainingFrom(Math.max(mark, rule.start()))
        - Lines.reservedCapacity(view, namespace, "");
  }
}
