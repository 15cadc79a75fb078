package io.tidemark.node.recovery.archive;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.BoundSkip;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.line.TimestampRules;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.log.StateReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks that a restored cluster continues every number line above its predecessor's marks. */
public final class RestoreCoverage {
  private record Owner(NamespaceRecord namespace, String series) {}

  private RestoreCoverage() {}

  /** Returns whether the cluster was restored, and has granted no window beyond its floor yet. */
  static boolean isFreshlyRestored(View view) {
    AtomicBoolean fresh = new AtomicBoolean(view.cluster().epoch() > 1);
    long floorMillis = view.cluster().floor().timeMillis();
    view.table(IncarnationRecord.TABLE)
        .scanAll((_, incarnation) -> {
          if (incarnation.window().endMillis() > floorMillis) {
            fresh.set(false);
          }
          return fresh.get();
        });
    return fresh.get();
  }

  /** Describes the first line on which the restored cluster would repeat values. */
  public static Optional<String> shortfall(View archived, StateReader restored) {
    if (!archived.cluster().lineage().equals(restored.read(View::cluster).lineage())) {
      return Optional.empty();
    }
    Map<Long, Owner> owners = owners(archived);
    List<String> found = new ArrayList<>();
    archived
        .table(LineRecord.TABLE)
        .scanAll((key, line) -> {
          Owner owner = Objects.requireNonNull(owners.get(key.namespaceNumber()));
          long next = restored.read(view -> nextValue(view, owner, key.label(), line.period()));
          if (line.reservedTotal() > 0 && next < line.highWaterMark()) {
            found.add(
                "a line of %s/%s would continue at %d, but its high-water mark in the archive is %d"
                    .formatted(key.tenant(), owner.namespace().name(), next, line.highWaterMark()));
          }
          return found.isEmpty();
        });
    return found.stream()
        .findFirst()
        .or(() ->
            owners.values().stream()
                .map(Owner::namespace)
                .filter(SeriesCounters::areIn)
                .flatMap(namespace ->
                    shortfall(SeriesCounters.of(archived, namespace), restored).stream())
                .findFirst());
  }

  /** Describes the first unprinted series, deleted or not, that would repeat values. */
  private static Optional<String> shortfall(SeriesCounters archived, StateReader restored) {
    List<String> found = new ArrayList<>();
    archived.scan(
        null,
        (hash, series) -> {
          long next = restored.read(view -> nextValue(view, archived.namespace(), hash));
          if (next < archived.mark(series)) {
            found.add(
                "a series of %s/%s would continue at %d, but its high-water mark in the archive is %d"
                    .formatted(
                        archived.namespace().tenant(),
                        archived.namespace().name(),
                        next,
                        archived.mark(series)));
          }
          return found.isEmpty();
        });
    return found.stream().findFirst();
  }

  private static long nextValue(View view, NamespaceRecord former, RequestHash series) {
    NamespaceRecord namespace = successor(view, former);
    if (DeletedTenant.isPermanent(view, former.tenant()) || namespace.rule().sequence() == null) {
      return Long.MAX_VALUE;
    }
    SeriesCounters counters = SeriesCounters.of(view, namespace);
    return counters.mark(counters.get(counters.keyOf(series)));
  }

  /** A missing namespace counts as recreated with the same rule. */
  private static NamespaceRecord successor(View view, NamespaceRecord former) {
    NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(former.key());
    return stored != null
        ? stored
        : NamespaceRecord.of(
            former.key(),
            view.cluster().nextNamespaceNumber(),
            1,
            former.rule(),
            NamespaceRecord.PastUse.NONE);
  }

  /**
   * Returns {@link Long#MAX_VALUE} for a line that issues nothing. A namespace that is held only by
   * default counts as resumed in bulk, which relies on the bound.
   */
  private static long nextValue(View view, Owner owner, PeriodLabel label, TimeWindow period) {
    NamespaceRecord former = owner.namespace();
    if (DeletedTenant.isPermanent(view, former.tenant())) {
      return Long.MAX_VALUE;
    }
    NamespaceRecord namespace = successor(view, former);
    if (former.rule().kind() == Kind.TIMESTAMP) {
      return namespace.rule().kind() == Kind.TIMESTAMP
          ? TimestampRules.unreserved(view, namespace)
          : Long.MAX_VALUE;
    }
    SequenceRule rule = namespace.rule().sequence();
    RestoreHistory history = RestoreHistory.of(view);
    if (rule == null
        || (RestoreHistory.isHeld(view, namespace) && history.namesInHold(namespace.key()))) {
      return Long.MAX_VALUE;
    }
    RestoreHistory resumed =
        history.with(
            new RestoreHistory.Skip(view.cluster().epoch(), NamespacePattern.of(namespace.key())));
    LineKey key = Lines.key(view, namespace, owner.series(), label);
    LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
    if (line != null) {
      return rule.skip(
          line.highWaterMark(), BoundSkip.between(view, namespace, history, resumed).values());
    }
    boolean closed =
        !label.equals(PeriodLabel.NONE) && period.endMillis() <= namespace.pastUse().closedMillis();
    return closed ? Long.MAX_VALUE : resumed.firstValue(view, namespace, label, period);
  }

  /** Returns the namespaces and series by the numbers that their lines have. */
  private static Map<Long, Owner> owners(View view) {
    Map<Long, Owner> owners = new HashMap<>();
    view.table(NamespaceRecord.TABLE)
        .scanAll((_, namespace) -> {
          owners.put(namespace.number(), new Owner(namespace, ""));
          return true;
        });
    view.table(SeriesRecord.TABLE)
        .scanAll((key, series) -> {
          Owner parent = owners.get(key.namespaceNumber());
          if (parent != null) {
            owners.putIfAbsent(series.number(), new Owner(parent.namespace(), series.name()));
          }
          return true;
        });
    return owners;
  }
}
