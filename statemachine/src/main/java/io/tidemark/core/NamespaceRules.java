package io.tidemark.core;

import io.tidemark.core.Outcome.Rejected;
import io.tidemark.period.Reset;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Decides what a namespace's rule may become. */
final class NamespaceRules {

  private NamespaceRules() {}

  static void createDefault(Transition transition) {
    NamespaceRecord namespace =
        new NamespaceRecord(
            TenantId.DEFAULT,
            NamespaceName.DEFAULT,
            transition.takeNamespaceNumber(),
            1,
            NamespaceRule.of(Kind.UUID7),
            false,
            false,
            0,
            IncarnationNumber.NONE,
            0);
    transition.put(NamespaceRecord.TABLE, namespace.key(), namespace);
  }

  static Outcome put(Transition transition, Envelope envelope, Command.PutNamespace command) {
    List<FieldFault> faults = command.rule().faults();
    if (!faults.isEmpty()) {
      return new Rejected(
          RejectionReason.RULE_INVALID,
          "the rule of %s is not valid".formatted(command.namespace()),
          faults);
    }
    SequenceRule sequence = command.rule().sequence();
    if (sequence != null && sequence.isOpaque() && !transition.hasSecret()) {
      return new Rejected(
          RejectionReason.RULE_INVALID,
          "the rule of %s is not valid".formatted(command.namespace()),
          List.of(
              new FieldFault(
                  "template",
                  "{opaque} needs the cluster's secret, which this cluster does not have yet; it is"
                      + " drawn when a node starts after the cluster has reached feature level"
                      + " 2")));
    }
    NamespaceRecord stored =
        transition
            .view()
            .namespaces()
            .get(new NamespaceKey(envelope.tenant(), command.namespace()));
    NamespaceRecord live = stored == null || stored.deleted() ? null : stored;
    if (stored != null && isRepeat(stored, envelope)) {
      return new Outcome.NamespacePut(stored, stored.generation() == 1);
    }
    Rejected unmet = unmet(command.namespace(), command.precondition(), live);
    if (unmet != null) {
      return unmet;
    }
    long promised = stored == null ? 0 : PromisedRecord.count(transition.view(), stored.key());
    if (stored != null && (stored.isFrozen() || promised > 0)) {
      List<String> changed = stored.rule().frozenFieldsChangedBy(command.rule());
      if (!changed.isEmpty()) {
        return frozen(command.namespace(), changed);
      }
    }
    if (stored != null && promised > 0 && promised > left(transition, stored, command.rule())) {
      String detail =
          "leaves fewer values than the %d that open transactions are to get; commit or void them first"
              .formatted(promised);
      return new Rejected(
          RejectionReason.NUMBERS_PROMISED,
          "max of namespace %s %s".formatted(command.namespace(), detail),
          List.of(new FieldFault("max", detail)));
    }
    boolean known = stored != null && stored.neverIssued();
    boolean vouched =
        command.neverIssued() && sequence != null && transition.cluster().floor().exact();
    if (vouched && !known && stored != null && stored.reserved()) {
      return used(command.namespace());
    }
    if (live != null && live.rule().equals(command.rule()) && (known || !vouched)) {
      return new Outcome.NamespacePut(live, false);
    }
    if (stored == null && transition.isNearlyFull()) {
      return full();
    }
    Rejected beyond =
        stored == null ? TenantRules.noMoreNamespaces(transition, envelope.tenant()) : null;
    if (beyond != null) {
      return beyond;
    }
    if (stored == null || !stored.isFrozen()) {
      List<FieldFault> untimely = untimely(command.rule(), transition.replicatedTimeMillis());
      if (!untimely.isEmpty()) {
        return new Rejected(
            RejectionReason.RULE_INVALID,
            "the rule of %s has no IDs for this time".formatted(command.namespace()),
            untimely);
      }
    }
    long number = stored == null ? transition.takeNamespaceNumber() : stored.number();
    long generation = stored == null ? 1 : stored.generation() + 1;
    boolean reserved = stored != null && stored.reserved();
    NamespaceRecord changed =
        record(
            transition,
            envelope,
            command.namespace(),
            number,
            generation,
            command.rule(),
            reserved,
            false,
            stored == null
                ? 0
                : PeriodRules.closedMillis(
                    stored, command.rule(), transition.replicatedTimeMillis()),
            known || vouched);
    transition.put(NamespaceRecord.TABLE, changed.key(), changed);
    return new Outcome.NamespacePut(changed, live == null);
  }

  static Outcome delete(Transition transition, Envelope envelope, Command.DeleteNamespace command) {
    // A tenant can only be deleted once it has no namespaces, so its own default must be deletable.
    boolean ofTenant =
        !envelope.tenant().equals(TenantId.DEFAULT)
            && transition.featureLevel() >= ReplicatedState.REGISTRY_LEVEL;
    if (command.namespace().equals(NamespaceName.DEFAULT) && !ofTenant) {
      return Rejected.of(RejectionReason.DEFAULT_NAMESPACE, "namespace default can't be deleted");
    }
    NamespaceRecord stored =
        transition
            .view()
            .namespaces()
            .get(new NamespaceKey(envelope.tenant(), command.namespace()));
    if (stored != null && stored.deleted() && isRepeat(stored, envelope)) {
      return new Outcome.NamespaceDeleted(stored);
    }
    NamespaceRecord live = stored == null || stored.deleted() ? null : stored;
    if (live == null) {
      return notFound(command.namespace());
    }
    Rejected unmet = unmet(command.namespace(), command.precondition(), live);
    if (unmet != null) {
      return unmet;
    }
    long promised = PromisedRecord.count(transition.view(), live.key());
    if (promised > 0) {
      return Rejected.of(
          RejectionReason.NUMBERS_PROMISED,
          "open transactions are to get %d numbers of namespace %s; commit or void them first"
              .formatted(promised, command.namespace()));
    }
    NamespaceRecord tombstone =
        record(
            transition,
            envelope,
            live.name(),
            live.number(),
            live.generation() + 1,
            live.rule(),
            live.reserved(),
            true,
            live.closedMillis(),
            live.neverIssued());
    transition.put(NamespaceRecord.TABLE, tombstone.key(), tombstone);
    return new Outcome.NamespaceDeleted(tombstone);
  }

  /** The namespace, unless it is unknown or a tombstone. */
  static @Nullable NamespaceRecord live(
      Transition transition, TenantId tenant, NamespaceName name) {
    NamespaceRecord stored = transition.view().namespaces().get(new NamespaceKey(tenant, name));
    return stored == null || stored.deleted() ? null : stored;
  }

  /** How many values a rule leaves in the line that has the fewest, of those that are open. */
  private static long left(Transition transition, NamespaceRecord stored, NamespaceRule next) {
    SequenceRule rule = next.sequence();
    if (rule == null) {
      return 0;
    }
    SequenceRule bounded = rule.bounded();
    if (rule.reset() == Reset.NONE) {
      LineKey only = new LineKey(stored.tenant(), stored.number(), PeriodLabel.NONE);
      LineRecord line = LineRules.stored(transition, only, stored);
      return bounded.remainingFrom(
          line == null
              ? stored.firstValueOf(
                  transition.cluster().floor(), rule, PeriodLabel.NONE, TimeWindow.EMPTY)
              : line.highWaterMark());
    }
    long[] least = {bounded.remainingFrom(rule.start())};
    transition
        .view()
        .lines()
        .scanGroup(
            new LineKey(stored.tenant(), stored.number(), PeriodLabel.NONE),
            key -> key.tenant().equals(stored.tenant()) && key.namespaceNumber() == stored.number(),
            (key, line) -> {
              if (line.period().endMillis() > transition.replicatedTimeMillis()) {
                least[0] = Math.min(least[0], bounded.remainingFrom(line.highWaterMark()));
              }
              return true;
            });
    return least[0];
  }

  /** What keeps a new rule from having IDs at this time. */
  private static List<FieldFault> untimely(NamespaceRule rule, long nowMillis) {
    if (!(rule.form() instanceof Form.LaidOut(SnowflakeRule layout))
        || rule.featureLevel() < NamespaceRule.FORMS_LEVEL // Decided as older versions decide it.
        || nowMillis == 0) {
      return List.of();
    }
    if (layout.epochMillis() > nowMillis) {
      return List.of(new FieldFault("layout.epoch", "lies in the future"));
    }
    return rule.exhaustionMillis().orElse(Long.MAX_VALUE) <= nowMillis
        ? List.of(
            new FieldFault(
                "layout",
                "has no IDs any more: %d bits of %d ms since its epoch have passed"
                    .formatted(layout.timeBits(), layout.timeUnitMillis())))
        : List.of();
  }

  /** Freezes the rule, because values were given away under it. */
  static void markReserved(Transition transition, NamespaceRecord namespace) {
    if (!namespace.reserved()) {
      transition.put(NamespaceRecord.TABLE, namespace.key(), namespace.withReserved());
    }
  }

  static Rejected notFound(NamespaceName name) {
    return Rejected.of(
        RejectionReason.NAMESPACE_NOT_FOUND, "namespace %s does not exist".formatted(name));
  }

  static Rejected full() {
    return Rejected.of(
        RejectionReason.STATE_FULL,
        "the replicated state is at 80 % of its limit of rows; existing namespaces go on, new ones"
            + " are refused");
  }

  /** The kind's name as people write it. */
  static String textOf(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private static boolean isRepeat(NamespaceRecord stored, Envelope envelope) {
    return envelope.nonce() != 0
        && stored.changeNonce() == envelope.nonce()
        && stored.changeIncarnation().equals(envelope.incarnation());
  }

  private static NamespaceRecord record(
      Transition transition,
      Envelope envelope,
      NamespaceName name,
      long number,
      long generation,
      NamespaceRule rule,
      boolean reserved,
      boolean deleted,
      long closedMillis,
      boolean neverIssued) {
    return new NamespaceRecord(
        envelope.tenant(),
        name,
        number,
        generation,
        rule,
        reserved,
        deleted,
        envelope.nonce(),
        envelope.incarnation(),
        transition.replicatedTimeMillis(),
        closedMillis,
        neverIssued);
  }

  private static @Nullable Rejected unmet(
      NamespaceName name, Precondition precondition, @Nullable NamespaceRecord live) {
    return switch (precondition) {
      case Precondition.None ignored -> null;
      case Precondition.Absent ignored ->
          live == null
              ? null
              : unmet("namespace %s exists, at generation %d".formatted(name, live.generation()));
      case Precondition.Present ignored ->
          live != null ? null : unmet("namespace %s does not exist".formatted(name));
      case Precondition.AtGeneration(long generation) -> {
        if (live == null) {
          yield unmet("namespace %s does not exist".formatted(name));
        }
        yield live.generation() == generation
            ? null
            : unmet(
                "namespace %s is at generation %d, not %d"
                    .formatted(name, live.generation(), generation));
      }
    };
  }

  private static Rejected unmet(String detail) {
    return Rejected.of(RejectionReason.PRECONDITION_FAILED, detail);
  }

  /** Of a name that was issued under nobody can vouch for the contrary. */
  private static Rejected used(NamespaceName name) {
    String detail =
        "can't be said of %s: it has issued IDs, or the backup that this cluster was restored from has it; take another name"
            .formatted(name);
    return new Rejected(
        RejectionReason.RULE_FROZEN,
        "never_issued " + detail,
        List.of(new FieldFault("never_issued", detail)));
  }

  private static Rejected frozen(NamespaceName name, List<String> fields) {
    List<FieldFault> faults =
        fields.stream()
            .map(field -> new FieldFault(field, "can't change once IDs may have been issued"))
            .toList();
    return new Rejected(
        RejectionReason.RULE_FROZEN,
        "%s of namespace %s can't change once IDs may have been issued, because an old ID could be printed again; make a new namespace"
            .formatted(String.join(", ", fields), name),
        faults);
  }
}
