package io.tidemark.core.restore;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Tables;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Raises the number lines of a backup, and freezes its sequences.
 *
 * @param history ends with this restore
 * @param recordedMillis the timestamp of the gaps
 */
record LineRestoration(Tables tables, RestoreHistory history, long recordedMillis) {

  private static final int LINES_AT_ONCE_MAX = 10_000;
  private static final TenantId LOWEST_TENANT = new TenantId("0");

  /** Returns how many lines were created. */
  long apply() {
    // First, because that clears the assertions which would exempt a namespace from its hold.
    List<NamespaceRecord> frozen = freezeSequences();
    raiseLines();
    List<NamespaceRecord> withoutLine = frozen.stream().filter(this::lacksItsOnlyLine).toList();
    withoutLine.forEach(this::beginLine);
    return withoutLine.size();
  }

  private void raiseLines() {
    Map<Long, NamespaceRecord> owners = owners();
    Map<LineKey, LineRecord> some = linesAfter(tables, null);
    while (!some.isEmpty()) {
      LineKey last = null;
      for (Map.Entry<LineKey, LineRecord> entry : some.entrySet()) {
        last = entry.getKey();
        NamespaceRecord namespace = owners.get(last.namespaceNumber());
        if (namespace == null) {
          throw new BrokenInvariantException("%s is of no sequence".formatted(last));
        }
        if (namespace.rule().kind() == Kind.TIMESTAMP) {
          continue; // The epoch's floor covers it.
        }
        LineRecord line = entry.getValue();
        SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
        long skipped = history.skippedBy(history.restores().getLast(), tables, namespace);
        LineRecord raised = line.withMark(rule.skip(line.highWaterMark(), skipped));
        explain(namespace, last, line.highWaterMark(), raised.highWaterMark());
        tables.table(LineRecord.TABLE).put(last, raised);
      }
      some = linesAfter(tables, last);
    }
  }

  private void explain(NamespaceRecord namespace, LineKey line, long from, long to) {
    if (from < to && tables.cluster().featureLevel() >= GapRecord.TABLE.featureLevel()) {
      tables
          .table(GapRecord.TABLE)
          .put(
              new RangeKey(line, from),
              new GapRecord(
                  to,
                  GapRecord.Cause.RESTORED,
                  "",
                  recordedMillis,
                  "",
                  "",
                  DocumentDetails.NONE.withTemplateVersion(namespace.templateVersion())));
    }
  }

  /** Marks every sequence as used, including tombstones. Returns those that changed. */
  private List<NamespaceRecord> freezeSequences() {
    List<NamespaceRecord> frozen = new ArrayList<>();
    tables
        .table(NamespaceRecord.TABLE)
        .scanAll((_, namespace) ->
            (namespace.isFrozen() && !namespace.pastUse().neverIssued())
                || frozen.add(namespace.restored()));
    frozen.forEach(
        namespace -> tables.table(NamespaceRecord.TABLE).put(namespace.key(), namespace));
    return frozen;
  }

  /** A used sequence without periods or series must have a line. */
  private boolean lacksItsOnlyLine(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    return rule != null
        && rule.hasSingleLine()
        && tables.table(LineRecord.TABLE).get(onlyLine(namespace)) == null;
  }

  private void beginLine(NamespaceRecord namespace) {
    long first = history.firstValue(tables, namespace, PeriodLabel.NONE, TimeWindow.EMPTY);
    explain(
        namespace,
        onlyLine(namespace),
        namespace.sequenceAt(namespace.templateVersion()).start(),
        first);
    tables
        .table(LineRecord.TABLE)
        .put(
            onlyLine(namespace),
            new LineRecord(first, 0, 0, 0, IncarnationNumber.NONE, TimeWindow.EMPTY));
  }

  private static LineKey onlyLine(NamespaceRecord namespace) {
    return new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
  }

  /** Returns the namespaces that can have lines, including tombstones, by those lines' numbers. */
  private Map<Long, NamespaceRecord> owners() {
    Map<Long, NamespaceRecord> owners = new HashMap<>();
    tables
        .table(NamespaceRecord.TABLE)
        .scanAll((_, namespace) -> {
          if (namespace.rule().sequence() != null || namespace.rule().kind() == Kind.TIMESTAMP) {
            owners.put(namespace.number(), namespace);
          }
          return true;
        });
    tables
        .table(SeriesRecord.TABLE)
        .scanAll((key, series) -> {
          // Below level 7, a series without a line could outlast a change of kind.
          NamespaceRecord namespace = owners.get(key.namespaceNumber());
          if (namespace != null) {
            owners.put(series.number(), namespace);
          }
          return true;
        });
    return owners;
  }

  /** Returns the next batch of lines. A table can't be changed during a scan. */
  private static Map<LineKey, LineRecord> linesAfter(Tables tables, @Nullable LineKey last) {
    SortedMap<LineKey, LineRecord> lines = new TreeMap<>();
    tables
        .table(LineRecord.TABLE)
        .scan(
            last == null ? new LineKey(LOWEST_TENANT, 1, PeriodLabel.NONE) : last,
            (key, line) -> {
              if (!key.equals(last)) {
                lines.put(key, line);
              }
              return lines.size() < LINES_AT_ONCE_MAX;
            });
    return lines;
  }
}
