package io.tidemark.node.log.counter;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import org.jspecify.annotations.Nullable;

/**
 * What the applied state says about one line.
 *
 * @param mark its high-water mark; 0 if it has not started
 * @param open its namespace, if the leader may issue the line's values from memory now
 */
record LineState(long mark, long replicatedMillis, @Nullable NamespaceRecord open) {

  static LineState read(View view, NamespaceKey key, PeriodLabel label) {
    ClusterRecord cluster = view.cluster();
    long now = cluster.replicatedTimeMillis();
    NamespaceRecord namespace = view.table(NamespaceRecord.TABLE).get(key);
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    if (namespace == null || rule == null) {
      return new LineState(0, now, null);
    }
    LineRecord line =
        view.table(LineRecord.TABLE).get(new LineKey(key.tenant(), namespace.number(), label));
    TenantRecord tenant = TenantRecord.of(view, key.tenant());
    ArchiveRecord archive = ArchiveRecord.of(view);
    boolean open =
        !namespace.deleted()
            && OrderedCounters.cover(rule, cluster.featureLevel())
            && (line == null || !rule.resets() || now < line.period().endMillis())
            && !TimeStepRecord.of(view).isHeld()
            && tenant != null
            && !tenant.suspended()
            && (archive == null || !archive.isGated());
    return new LineState(line == null ? 0 : line.highWaterMark(), now, open ? namespace : null);
  }

  /** Returns whether values of this generation of the rule may be issued. */
  boolean isOpenAt(long generation) {
    return open != null && open.generation() == generation;
  }

  /** Returns how many values a reservation could still get. */
  static long valuesLeft(View view, NamespaceRecord namespace, long mark) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    return rule.bounded("", view.cluster().epoch()).remainingFrom(Math.max(mark, rule.start()))
        - Lines.reservedCapacity(view, namespace, "");
  }
}
