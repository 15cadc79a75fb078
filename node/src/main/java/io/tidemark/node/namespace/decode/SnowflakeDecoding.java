package io.tidemark.node.namespace.decode;

import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.core.window.WorkerRecord;
import io.tidemark.layout.DecodedId.SnowflakeId;
import io.tidemark.layout.SnowflakeLayout;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Decodes snowflakes. Almost any number is one in any layout, so each reading is compared with the
 * worker numbers that the nodes have claimed. Valid within one read of the state.
 */
record SnowflakeDecoding(View view) {

  private record Format(Kind kind, SnowflakeLayout layout) {}

  private static SnowflakeRule ruleOf(Form form) {
    return ((Form.LaidOut) form).layout();
  }

  /** Reads a text with the default layouts and those of the namespaces, where that is plausible. */
  List<Reading> candidates(List<NamespaceRecord> namespaces, String text) {
    Map<Format, List<NamespaceRecord>> byFormat = new LinkedHashMap<>();
    for (NamespaceRecord namespace : namespaces) {
      if (namespace.rule().form() instanceof Form.LaidOut(SnowflakeRule rule)) {
        byFormat
            .computeIfAbsent(
                new Format(namespace.rule().kind(), rule.layout()), _ -> new ArrayList<>())
            .add(namespace);
      }
    }
    // These are also issued without a namespace.
    byFormat.put(new Format(Kind.SNOWFLAKE, SnowflakeLayout.DEFAULT), List.of());
    byFormat.put(new Format(Kind.SNOWFLAKE53, SnowflakeLayout.DEFAULT_53), List.of());
    List<Reading> readings = new ArrayList<>();
    for (String id : KindSpelling.of(Kind.SNOWFLAKE, null, text)) {
      long number = Long.parseLong(id);
      byFormat.forEach((format, users) -> {
        if (number >>> format.layout().bits() == 0) {
          Reading.Snowflake reading =
              reading(format.kind(), SnowflakeId.of(number, format.layout()), users);
          if (isPlausible(reading, id)) {
            readings.add(reading.of(text, id));
          }
        }
      });
    }
    return readings;
  }

  /** A snowflake that no node issued may be from the generator that a namespace has replaced. */
  private boolean isPlausible(Reading.Snowflake reading, String id) {
    long latestMillis = view.cluster().replicatedTimeMillis() + TimeUnit.DAYS.toMillis(1);
    return reading.isClaimed()
        || (id.length() >= Reading.Snowflake.DIGITS_USUAL_MIN
            && reading.time().toEpochMilli() < latestMillis);
  }

  /**
   * Returns what is known of a snowflake.
   *
   * @param namespaces those with whose common layout it was read; empty for the default
   */
  Reading.Snowflake reading(Kind kind, SnowflakeId id, List<NamespaceRecord> namespaces) {
    Form form = namespaces.isEmpty() ? Form.standardOf(kind) : namespaces.getFirst().rule().form();
    WorkerClass workerClass = WorkerClass.of(ruleOf(form).layout());
    Optional<WorkerRecord> claim =
        worker(workerClass, id.worker())
            .filter(worker -> id.millis() < worker.window().endMillis())
            .filter(_ -> isSince(id, formedMillis()))
            .filter(_ ->
                namespaces.isEmpty() || namespaces.stream().anyMatch(each -> existed(each, id)));
    return new Reading.Snowflake(
        kind,
        Instant.ofEpochMilli(id.millis()),
        id.worker(),
        id.sequence(),
        namespaces.stream().map(NamespaceRecord::name).toList(),
        claim.isPresent(),
        claim
            .filter(worker ->
                id.millis() >= worker.window().startMillis()
                    || isFirstHolder(worker, workerClass, namespaces))
            .map(WorkerRecord::node));
  }

  /**
   * Only the latest holder of a number is recorded. An issuer node takes over any free number, but
   * a member does so only if its range has no unused one.
   */
  private boolean isFirstHolder(
      WorkerRecord worker, WorkerClass workerClass, List<NamespaceRecord> namespaces) {
    int bits = workerClass.workerBits();
    Stream<WorkerRange> ranges =
        namespaces.stream()
            .map(each -> WorkerRange.orAll(ruleOf(each.rule().form()).workers(), bits));
    return view.cluster().members().contains(worker.node())
        && Stream.concat(ranges, Stream.of(WorkerRange.orAll(worker.workers(), bits)))
            .allMatch(range -> worker(workerClass, range.last()).isEmpty());
  }

  /** A changed namespace's age is unknown, but every small number would be of its first tick. */
  private boolean existed(NamespaceRecord namespace, SnowflakeId id) {
    return namespace.isUnchanged(view) ? isSince(id, namespace.changedMillis()) : id.tick() > 0;
  }

  /** A node whose clock is behind may stamp any time of its window. */
  private static boolean isSince(SnowflakeId id, long millis) {
    return id.millis() >= millis - WindowCommand.WINDOW_AHEAD_MILLIS_MAX;
  }

  /** Returns when the cluster was formed; 0 if that is no longer known. */
  private long formedMillis() {
    EventHead events = EventHead.of(view);
    IncarnationRecord first = view.table(IncarnationRecord.TABLE).get(new IncarnationNumber(1));
    return Math.max(
        events.first() == 1 ? events.firstMillis() : 0,
        first == null ? 0 : first.registeredMillis());
  }

  private Optional<WorkerRecord> worker(WorkerClass workerClass, int number) {
    return Optional.ofNullable(
        view.table(WorkerRecord.TABLE).get(new WorkerKey(workerClass, number)));
  }
}
