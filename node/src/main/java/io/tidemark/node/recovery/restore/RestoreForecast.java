package io.tidemark.node.recovery.restore;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.line.BoundSkip;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.UnusedSequences;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.store.MemoryStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a restore will do to the sequences in the backup. Namespaces are named as in patterns.
 *
 * @param held the namespaces that will be on hold, including those that an earlier restore held
 * @param refsHeld whether any other namespace will refuse new refs
 * @param usedUp the sequences whose last values the bound takes
 * @param raised how many values each namespace with its own bound skips
 * @param unused the sequences whose rule could still change after the backup
 * @param deleted the sequences that are deleted, or whose tenant is
 * @param warnings likely mistakes, each with a remedy
 */
public record RestoreForecast(
    List<String> held,
    boolean refsHeld,
    List<NamespaceKey> usedUp,
    Map<String, Long> raised,
    List<String> unused,
    Set<String> deleted,
    List<String> warnings) {

  /** The tables of the backup that a forecast needs. */
  public static final Set<TableId<?, ?>> TABLES =
      Set.of(
          NamespaceRecord.TABLE,
          LineRecord.TABLE,
          SeriesRecord.TABLE,
          UnusedSequences.TABLE,
          RestoreHistory.TABLE,
          ResumeRecord.TABLE,
          DeletedTenant.TABLE);

  /** A warning is due if a restore skips more than one in this many values of a line. */
  private static final int SHARE = 10;

  /**
   * Computes the forecast in memory.
   *
   * @param rows actions that store the backup's rows of {@link #TABLES}
   */
  public static RestoreForecast of(RestorePlan plan, List<Consumer<Tables>> rows) {
    try (MemoryStore store = new MemoryStore()) {
      return store.write(tables -> {
        tables.putCluster(plan.backup().cluster());
        rows.forEach(row -> row.accept(tables));
        return compute(plan, tables);
      });
    }
  }

  private static RestoreForecast compute(RestorePlan plan, Tables tables) {
    RestoreHistory before = RestoreHistory.of(tables);
    RestoreHistory history = plan.restoration().history(tables);
    tables.table(RestoreHistory.TABLE).put(OneRow.KEY, history);
    List<String> held = new ArrayList<>();
    List<NamespaceKey> usedUp = new ArrayList<>();
    Map<String, Long> raised = new LinkedHashMap<>();
    List<String> unused = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    Set<String> deleted = new HashSet<>();
    List<NamespaceRecord> namespaces = namespaces(tables);
    List<NamespaceRecord> sequences =
        namespaces.stream().filter(namespace -> namespace.rule().sequence() != null).toList();
    for (NamespaceRecord stored : sequences) {
      NamespaceRecord namespace = stored.restored();
      NamespaceKey key = namespace.key();
      String name = NamespacePattern.of(key).toString();
      if (stored.deleted()) {
        deleted.add(name);
      } else if (!stored.isFrozen()) {
        unused.add(name);
      }
      if (RestoreHistory.isHeld(tables, namespace)) {
        held.add(name);
        continue;
      }
      BoundSkip skip = BoundSkip.between(tables, namespace, before, history);
      if (plan.namespaces().bounds().stream().anyMatch(bound -> bound.pattern().matches(key))) {
        raised.put(name, skip.values());
      }
      if (skip.usesUp(tables, plan.cutoff().millis())) {
        usedUp.add(key);
      } else {
        warningOf(skip, name).ifPresent(warnings::add);
      }
    }
    warnings.addAll(warningsOfPatterns(plan.namespaces(), namespaces, sequences, history));
    return new RestoreForecast(
        List.copyOf(held),
        history.refHold().isInForce(),
        List.copyOf(usedUp),
        Collections.unmodifiableMap(raised),
        List.copyOf(unused),
        Set.copyOf(deleted),
        List.copyOf(warnings));
  }

  private static Optional<String> warningOf(BoundSkip skip, String name) {
    NamespaceRecord sequence = skip.sequence();
    String shown = marked(name, sequence.deleted());
    if (sequence.isGapless() && skip.values() > 0) {
      return Optional.of(
          "the gapless sequence %s gets a permanent gap of %d values; to continue without one, restore with --hold %s"
              .formatted(shown, skip.values(), name));
    }
    SequenceRule rule = sequence.sequenceAt(sequence.templateVersion()).bounded();
    long values = rule.remainingFrom(rule.start());
    return skip.values() > values / SHARE
        ? Optional.of(
            "the restore skips %d of the %d values of each line of %s; if it advanced less, give it a lower bound with --raise-namespace %s=N"
                .formatted(Math.min(skip.values(), values), values, shown, name))
        : Optional.empty();
  }

  private static List<String> warningsOfPatterns(
      NamespaceBounds options,
      List<NamespaceRecord> namespaces,
      List<NamespaceRecord> sequences,
      RestoreHistory history) {
    List<String> warnings = new ArrayList<>();
    for (RestoreHistory.Bound bound : options.bounds()) {
      unmatched("--raise-namespace", bound.pattern(), "sequence", sequences)
          .ifPresent(warnings::add);
    }
    for (NamespacePattern noHold : options.noHolds()) {
      unmatched("--no-hold", noHold, "namespace", namespaces).ifPresent(warnings::add);
    }
    for (NamespacePattern hold : options.holds()) {
      unmatched("--hold", hold, "namespace", namespaces).ifPresent(warnings::add);
    }
    for (NamespaceRecord namespace : namespaces) {
      if (!namespace.isGapless()
          && !history.refHold().holds(namespace.restored())
          && options.holds().contains(NamespacePattern.of(namespace.key()))) {
        warnings.add(
            "--hold %s has no effect, because that is not a gapless sequence; to hold its refs, narrow --no-hold"
                .formatted(NamespacePattern.of(namespace.key())));
      }
    }
    return warnings;
  }

  /** Returns a sequence's name for people to read, with a note if the sequence is deleted. */
  public String describe(String name) {
    return marked(name, deleted.contains(name));
  }

  /** Like {@link #describe(String)}. */
  public String describe(NamespaceKey key) {
    return describe(NamespacePattern.of(key).toString());
  }

  private static String marked(String name, boolean deleted) {
    return deleted ? name + " (deleted)" : name;
  }

  /**
   * Returns the namespaces that can issue again. A deleted one comes back with its raised mark,
   * unless its tenant is being purged.
   */
  private static List<NamespaceRecord> namespaces(View view) {
    List<NamespaceRecord> namespaces = new ArrayList<>();
    view.table(NamespaceRecord.TABLE).scanAll((_, namespace) -> namespaces.add(namespace));
    namespaces.removeIf(namespace -> DeletedTenant.isPermanent(view, namespace.tenant()));
    return namespaces;
  }

  private static Optional<String> unmatched(
      String option, NamespacePattern pattern, String noun, List<NamespaceRecord> candidates) {
    return candidates.stream().anyMatch(namespace -> pattern.matches(namespace.key()))
        ? Optional.empty()
        : Optional.of(
            "%s %s matches no %s in the backup, so it only applies to one that you create later; check the spelling, and write TENANT/NAME for a tenant other than the default"
                .formatted(option, pattern, noun));
  }
}
