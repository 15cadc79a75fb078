package io.tidemark.node.random;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Steps that create, change, delete and undelete namespaces. */
final class RuleSteps {
  private static final long MINUTE = 60_000;
  private static final long DAY = 86_400_000;
  private static final String TEMPLATE = "sequence.template";
  private static final String RESET = "sequence.periods.reset";
  private static final String MODE = "sequence.mode";

  /** A field of a rule, and the values that it is given. The first is valid in most rules. */
  private record Field(String path, List<?> values) {
    static Field of(String path, Object... values) {
      return new Field(path, List.of(values));
    }
  }

  private static final List<Field> OF_ALL_KINDS =
      List.of(
          Field.of("retentionMillis", 0L, MINUTE, MINUTE, DAY),
          Field.of("description", "", "Invoices"),
          Field.of("labels", new TreeMap<>(), new TreeMap<>(Map.of("team", "billing"))));

  /** These are valid only with some templates and resets. */
  private static final List<Field> OPTIONS =
      List.of(
          Field.of("sequence.periods.zone", "UTC", "Pacific/Kiritimati", "America/St_Johns"),
          Field.of(
              "sequence.periods.yearStart",
              YearStart.JANUARY_1,
              new YearStart(1, 2),
              new YearStart(4, 6)),
          Field.of("sequence.periods.lateMillis", 0L, 2 * DAY, 400 * DAY),
          Field.of("sequence.numbering.earlyMillis", 0L, 2 * DAY, 40 * DAY),
          Field.of("sequence.numbering.chronological", false, true),
          Field.of(
              "sequence.numbering.seriesCounter", SeriesCounter.SEPARATE, SeriesCounter.SHARED),
          Field.of("sequence.numbering.allowedSeries", List.of(), List.of("A"), Dice.SERIES),
          Field.of("sequence.numbering.maxLength", 0, 1, 3, 4, 7, 9, 12),
          Field.of(MODE, SequenceMode.MONOTONIC, SequenceMode.GAPLESS, SequenceMode.RANGE));

  private static final List<Field> OF_SEQUENCES =
      Stream.concat(
              OPTIONS.stream(),
              Stream.of(
                  Field.of("sequence.start", 1L, 1L, 0L, 3L, 8L),
                  Field.of("sequence.step", 1L, 2L, 3L),
                  Field.of("sequence.max", SequenceRule.VALUE_MAX, 3L, 8L, 20L),
                  Field.of("sequence.rangeSize.min", 1L, 3L),
                  Field.of("sequence.rangeSize.max", 10_000_000L, 100L),
                  new Field(RESET, List.of(Reset.values()))))
          .toList();

  private static final List<Field> OF_LAYOUTS =
      List.of(
          Field.of("form.layout.epochMillis", StepClock.START_MILLIS - DAY, 1_700_000_000_000L),
          Field.of("form.layout.timeUnitMillis", 1, 10, 1_000),
          Field.of("form.layout.timeBits", 30, 39),
          Field.of("form.layout.workerBits", 2, 5),
          Field.of("form.layout.sequenceBits", 4, 7),
          new Field("form.layout.order", List.of(SnowflakeLayout.FieldOrder.values())),
          Field.of("form.layout.workers", new WorkerRange(0, 1), new WorkerRange(1, 3)));

  private static final List<Field> OF_TEXTS =
      List.of(
          new Field("form.rendering", List.of(UuidRendering.values())),
          Field.of("form.prefix", "", "user"));

  private RuleSteps() {}

  /** Puts a whole new rule for a sequence. */
  static Step putSequence(Dice dice) {
    Map<String, @Nullable Object> changes = formatOf(dice.format());
    changes.put(MODE, dice.percent(60) ? SequenceMode.GAPLESS : dice.pick(SequenceMode.values()));
    addSome(changes, OF_SEQUENCES.subList(0, OF_SEQUENCES.size() - 1), 20, dice);
    addSome(changes, OF_ALL_KINDS, 20, dice);
    return put(dice, _ -> NamespaceRule.of(SequenceRule.DEFAULT), changes);
  }

  /** Puts a sequence that is long enough for a node to reserve in advance. */
  static Step putRange(Dice dice) {
    return put(dice, _ -> NamespaceRule.of(SequenceRule.DEFAULT), Map.of());
  }

  /** Puts a gapless sequence of plain numbers. */
  static Step putInvoices(Dice dice, boolean chronological) {
    return put(
        dice,
        _ -> NamespaceRule.of(SequenceRule.DEFAULT),
        Map.of(MODE, SequenceMode.GAPLESS, "sequence.numbering.chronological", chronological));
  }

  /** Puts a whole new rule of another kind. */
  static Step putOtherKind(Dice dice) {
    Kind kind =
        dice.percent(40)
            ? dice.pick(Kind.SNOWFLAKE, Kind.UUID7, Kind.TIMESTAMP)
            : dice.pick(Kind.values());
    Map<String, @Nullable Object> changes = new LinkedHashMap<>();
    addSome(changes, OF_LAYOUTS, 50, dice);
    addSome(changes, OF_TEXTS, 90, dice);
    addSome(changes, OF_ALL_KINDS, 30, dice);
    NamespaceRule rule =
        kind == Kind.SEQUENCE ? NamespaceRule.of(SequenceRule.DEFAULT) : NamespaceRule.of(kind);
    return put(dice, _ -> rule, changes);
  }

  static Step changeFormat(Dice dice) {
    Map<String, @Nullable Object> changes = formatOf(dice.format());
    if (dice.percent(30)) {
      changes.remove(RESET);
    }
    return put(dice, UnaryOperator.identity(), changes);
  }

  /** Changes to a format of any family, which mostly has other periods. */
  static Step changePeriods(Dice dice) {
    return put(dice, UnaryOperator.identity(), formatOf(dice.pick(dice.pick(Format.FAMILIES))));
  }

  static Step changeStart(Dice dice, long start) {
    return put(dice, UnaryOperator.identity(), Map.of("sequence.start", start));
  }

  static Step changeField(Dice dice) {
    Field field =
        dice.pick(dice.pick(List.of(OF_SEQUENCES, OF_SEQUENCES, OF_SEQUENCES, OF_ALL_KINDS)));
    Map<String, @Nullable Object> changes = new LinkedHashMap<>();
    changes.put(field.path(), dice.pick(field.values()));
    addSome(changes, OF_LAYOUTS, 15, dice);
    return put(dice, UnaryOperator.identity(), changes);
  }

  /** Puts the same rule again, which re-creates a deleted namespace. */
  static Step putAgain(Dice dice) {
    return put(dice, UnaryOperator.identity(), Map.of());
  }

  /** Re-creates a namespace with the rule that it had when a restore lost its IDs. */
  static Step putLostRule(Dice dice) {
    NamespaceKey key = dice.namespace();
    return client -> {
      List<Ledger.Claim> lost = client.ledger().claims(key, Ledger.Status.LOST);
      if (!lost.isEmpty()) {
        send(client, key, lost.getLast().rule(), Precondition.none(), false);
      }
    };
  }

  static Step delete(Dice dice) {
    return delete(dice.namespace());
  }

  static Step delete(NamespaceKey key) {
    return client ->
        client.send(
            key.tenant(),
            "delete " + key.name(),
            context -> client.node().namespaces.delete(context, key.name(), Precondition.none()));
  }

  static Step undelete(Dice dice) {
    return undelete(dice.namespace());
  }

  static Step undelete(NamespaceKey key) {
    return client ->
        client
            .send(
                key.tenant(),
                "undelete " + key.name(),
                context -> client.node().namespaces.undelete(context, key.name()))
            .ifPresent(change -> checkUndeleted(client, change));
  }

  /** Compares with what the change replaced, because another request may have overtaken it. */
  private static void checkUndeleted(Client client, NamespaceService.Change change) {
    NamespaceRecord before = change.effects().before().orElseThrow();
    NamespaceRecord after = change.namespace();
    if (after.deleted()
        || after.number() != before.number()
        || !after.rule().equals(before.rule())
        || !after.pastUse().spelling().equals(before.pastUse().spelling())) {
      throw new Violation(
          "a namespace comes back as it was", "%s became %s".formatted(before, after));
    }
    if (before.deleted()) {
      client.cluster().reached(Coverage.Milestone.NAMESPACE_UNDELETED);
    }
  }

  private static Step put(
      Dice dice, UnaryOperator<NamespaceRule> base, Map<String, @Nullable Object> changes) {
    NamespaceKey key = dice.namespace();
    boolean claimsNeverIssued = dice.percent(10);
    Precondition precondition =
        dice.percent(92)
            ? Precondition.none()
            : dice.pick(
                new Precondition.Absent(),
                new Precondition.Present(),
                new Precondition.AtGeneration(2));
    return client -> {
      NamespaceRule stored =
          client
              .cluster()
              .namespace(key)
              .map(NamespaceRecord::rule)
              .orElse(NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS)));
      boolean isTrue = client.ledger().claims(key, Ledger.Status.LOST).isEmpty();
      send(
          client,
          key,
          changed(base.apply(stored), changes),
          precondition,
          claimsNeverIssued && isTrue);
    };
  }

  static void send(
      Client client, NamespaceKey key, NamespaceRule rule, Precondition condition, boolean never) {
    send(client, key, rule, condition, never, new NamespaceService.Options(false, false));
  }

  /** Changes only the retention, sometimes without the wait or as a dry run. */
  static Step changeRetention(Dice dice) {
    NamespaceKey key = dice.namespace();
    long millis = dice.pick(0L, MINUTE, MINUTE, DAY);
    var options = new NamespaceService.Options(dice.percent(20), dice.percent(60));
    return client -> {
      NamespaceRecord before = client.cluster().namespace(key).orElse(null);
      if (before == null) {
        return;
      }
      send(client, key, before.rule().withRetention(millis), Precondition.none(), false, options);
      NamespaceRule after = client.cluster().namespace(key).orElseThrow().rule();
      if (options.dryRun() && !after.equals(before.rule())) {
        throw new Violation("a dry run changes nothing", "%s became %s".formatted(before, after));
      }
    };
  }

  private static void send(
      Client client,
      NamespaceKey key,
      NamespaceRule rule,
      Precondition condition,
      boolean never,
      NamespaceService.Options options) {
    client.send(
        key.tenant(),
        "put %s %s%s%s %s"
            .formatted(
                key.name(),
                describe(rule),
                condition.equals(Precondition.none()) ? "" : " if " + condition,
                never ? " never_issued" : "",
                options),
        context ->
            client.node().namespaces.put(context, key.name(), rule, condition, never, options));
  }

  /** Applies the changes, and drops the options that they have made invalid. */
  private static NamespaceRule changed(NamespaceRule base, Map<String, @Nullable Object> changes) {
    NamespaceRule rule = base;
    for (Map.Entry<String, @Nullable Object> change : changes.entrySet()) {
      rule = Records.with(NamespaceRule.class, rule, change.getKey(), change.getValue());
    }
    for (Field option : OPTIONS) {
      int faults = rule.faults().size();
      if (faults == 0) {
        break;
      }
      NamespaceRule without =
          Records.with(NamespaceRule.class, rule, option.path(), option.values().getFirst());
      rule = without.faults().size() < faults ? without : rule;
    }
    return rule;
  }

  private static Map<String, @Nullable Object> formatOf(Format format) {
    Map<String, @Nullable Object> changes = new LinkedHashMap<>();
    changes.put(TEMPLATE, format.template().isEmpty() ? null : format.template());
    changes.put(RESET, format.reset());
    return changes;
  }

  private static void addSome(
      Map<String, @Nullable Object> changes, List<Field> fields, int percent, Dice dice) {
    for (Field field : fields) {
      if (dice.percent(percent)) {
        changes.put(field.path(), dice.pick(field.values()));
      }
    }
  }

  /** Returns the kind, and the fields that don't have their default. */
  private static String describe(NamespaceRule rule) {
    Map<String, Object> defaults =
        Records.values(
            rule.sequence() == null
                ? NamespaceRule.of(rule.kind())
                : NamespaceRule.of(SequenceRule.DEFAULT));
    StringBuilder text = new StringBuilder(NamespaceRules.textOf(rule.kind()));
    Records.values(rule)
        .forEach((path, value) -> {
          if (!value.equals(defaults.get(path))) {
            text.append(' ').append(path.substring(path.indexOf('.') + 1));
            text.append('=').append(value);
          }
        });
    return text.toString();
  }
}
