package io.tidemark.node.recovery.restore;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.store.MemoryStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a restore will do to the sequences in the backup. Namespaces are named as in patterns.
 *
 * @param held the namespaces that will be on hold, including those that an earlier restore held
 * @param raised how many values each namespace with its own bound skips
 * @param unused the sequences whose rule could still change after the backup
 * @param deleted the sequences that are deleted, or whose tenant is
 * @param warnings likely mistakes, each with a remedy
 */
public record RestoreForecast(
    List<String> held,
    Map<String, Long> raised,
    List<String> unused,
    Set<String> deleted,
    List<String> warnings) {

  /** The tables of the backup that a forecast needs. */
  public static final Set<TableId<?, ?>> TABLES =
      Set.of(NamespaceRecord.TABLE, RestoreHistory.TABLE, ResumeRecord.TABLE, DeletedTenant.TABLE);

  /** A warning is due if a restore skips more than one in this many values of a gapless line. */
  private static final int SHARE = 10;

  /**
   * Computes the forecast in memory.
   *
   * @param rows actions that store the backup's rows of {@link #TABLES}
   */
  public static RestoreForecast of(RestorePlan plan, List<Consumer<Tables>> rows) {
    try (MemoryStore store = new MemoryStore()) {
      return store.write(
          tables -> {
            tables.putCluster(plan.backup().cluster());
            rows.forEach(row -> row.accept(tables));
            return compute(plan, tables);
          });
    }
  }

  private static RestoreForecast compute(RestorePlan plan, Tables tables) {
    RestoreHistory history = plan.restoration().history(tables);
    RestoreHistory.Restore restore = history.restores().getLast();
    tables.table(RestoreHistory.TABLE).put(OneRow.KEY, history);
    List<NamespaceRecord> sequences = sequences(tables);
    List<String> held = new ArrayList<>();
    Map<String, Long> raised = new LinkedHashMap<>();
    List<String> unused = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    Set<String> deleted = new HashSet<>();
    List<String> gaps = new ArrayList<>();
    for (NamespaceRecord stored : sequences) {
      NamespaceRecord namespace = stored.restored();
      NamespaceKey key = namespace.key();
      String name = nameOf(key);
      if (stored.deleted()) {
        deleted.add(name);
      } else if (!stored.isFrozen()) {
        unused.add(name);
      }
      if (RestoreHistory.isHeld(tables, namespace)) {
        held.add(name);
        continue;
      }
      long skipped = history.skippedBy(restore, tables, namespace);
      if (plan.namespaces().bounds().stream().anyMatch(bound -> bound.pattern().matches(key))) {
        raised.put(name, skipped);
      }
      String shown = marked(name, stored.deleted());
      SequenceRule rule = namespace.sequenceAt(namespace.templateVersion()).bounded();
      long values = rule.remainingFrom(rule.start());
      if (namespace.isGapless() && skipped > values / SHARE) {
        warnings.add(
            "the restore uses up %d of the %d values of each line of the gapless sequence %s; to continue it without a gap, restore with --hold %s, or give it a lower bound with --raise-namespace %s=N"
                .formatted(Math.min(skipped, values), values, shown, name, name));
      } else if (namespace.isGapless() && skipped > 0) {
        gaps.add("%s by %d".formatted(shown, skipped));
      } else if (!namespace.isGapless()
          && plan.namespaces().holds().stream().anyMatch(hold -> hold.matches(key))) {
        warnings.add(
            "--hold matches %s, which is not gapless and can't be held; it is raised by %d values"
                .formatted(shown, skipped));
      }
    }
    if (!gaps.isEmpty()) {
      warnings.add(
          "the restore raises these gapless sequences, which leaves a permanent gap: %s. To continue them without one, empty the data directory before any node starts, and restore with --hold NAME for each"
              .formatted(String.join(", ", gaps)));
    }
    plan.namespaces()
        .bounds()
        .forEach(
            bound -> warnIfUnmatched("--raise-namespace", bound.pattern(), sequences, warnings));
    plan.namespaces().holds().forEach(hold -> warnIfUnmatched("--hold", hold, sequences, warnings));
    return new RestoreForecast(
        List.copyOf(held),
        Collections.unmodifiableMap(raised),
        List.copyOf(unused),
        Set.copyOf(deleted),
        List.copyOf(warnings));
  }

  /** Returns a sequence's name for people to read, with a note if the sequence is deleted. */
  public String describe(String name) {
    return marked(name, deleted.contains(name));
  }

  private static String marked(String name, boolean deleted) {
    return deleted ? name + " (deleted)" : name;
  }

  /** Returns the sequences that a restore can hold. */
  public static List<String> gaplessIn(View view) {
    return sequences(view).stream()
        .filter(NamespaceRecord::isGapless)
        .map(namespace -> nameOf(namespace.key()))
        .toList();
  }

  private static String nameOf(NamespaceKey key) {
    return key.tenant().equals(TenantId.DEFAULT)
        ? key.name().value()
        : key.tenant().value() + "/" + key.name().value();
  }

  /**
   * Returns the sequences that can issue again. A deleted one comes back with its raised mark,
   * unless its tenant is being purged.
   */
  private static List<NamespaceRecord> sequences(View view) {
    List<NamespaceRecord> sequences = new ArrayList<>();
    view.table(NamespaceRecord.TABLE)
        .scanAll((_, namespace) -> namespace.rule().sequence() == null || sequences.add(namespace));
    sequences.removeIf(namespace -> DeletedTenant.isPermanent(view, namespace.tenant()));
    return sequences;
  }

  private static void warnIfUnmatched(
      String option,
      NamespacePattern pattern,
      List<NamespaceRecord> sequences,
      List<String> warnings) {
    if (sequences.stream().noneMatch(namespace -> pattern.matches(namespace.key()))) {
      warnings.add(
          "%s %s matches no sequence in the backup, so it only applies to one that you create later; check the spelling, and write TENANT/NAME for a tenant other than the default; the option has no effect on other kinds, such as uuid7"
              .formatted(option, pattern));
    }
  }
}
