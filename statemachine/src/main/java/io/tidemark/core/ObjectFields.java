package io.tidemark.core;

import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.SecondSpellings;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the object that a command may change, named and written as in the API. Reading
 * them before and after the command shows what it changed.
 *
 * <ol>
 *   <li>Events can't be erased, so secrets, URLs, which may contain one, and text that may name
 *       people are compared, but never shown.
 *   <li>The result goes into events, so it must not change within a feature level.
 * </ol>
 */
final class ObjectFields {

  private static final int VALUE_LENGTH_MAX = 500;

  /** Those of an object that doesn't exist, and of a command that changes none. */
  private static final ObjectFields NONE = new ObjectFields();

  private final Map<String, Field> fields = new LinkedHashMap<>();

  /**
   * @param text null if the value is confidential
   */
  private record Field(Object value, @Nullable String text) {}

  private ObjectFields() {}

  static ObjectFields of(Transition transition, Envelope envelope) {
    View view = transition.view();
    return switch (envelope.command()) {
      case NamespaceCommand.PutNamespace c ->
          ofNamespace(NamespaceRules.live(transition, envelope.tenant(), c.namespace()));
      case AccessCommand.PutTenant c -> ofTenant(TenantRecord.of(view, c.tenant()));
      case AccessCommand.UpdateKey c -> ofKey(view.table(ApiKeyRecord.TABLE).get(c.id()));
      case AccessCommand.SetAccessMode _, AccessCommand.BootstrapAccess _ ->
          new ObjectFields().show("mode", word(AccessRecord.of(view).mode()));
      case TokenCommand.PutTokenIssuer c -> ofTokenIssuer(view, c.name(), envelope.tenant());
      case TokenCommand.RenewTokenIssuerKeys c -> ofTokenIssuer(view, c.name(), envelope.tenant());
      case CompensationCommand.PutDestination c ->
          ofDestination(
              view.table(DestinationRecord.TABLE)
                  .get(new NamespaceKey(envelope.tenant(), c.name())));
      case LimitCommand.SetLimits _ -> ofLimits(transition.limits(), view);
      default -> NONE;
    };
  }

  /** Returns the fields that differ. An object that was created has none. */
  List<FieldChange> changesTo(ObjectFields after) {
    if (fields.isEmpty()) {
      return List.of();
    }
    Set<String> names = new LinkedHashSet<>(fields.keySet());
    names.addAll(after.fields.keySet());
    List<FieldChange> changes = new ArrayList<>();
    for (String name : names) {
      Field from = fields.get(name);
      Field to = after.fields.get(name);
      if (!Objects.equals(valueOf(from), valueOf(to))) {
        changes.add(
            isConfidential(from) || isConfidential(to)
                ? new FieldChange(name, null, null)
                : new FieldChange(name, textOf(from), textOf(to)));
      }
    }
    return List.copyOf(changes);
  }

  /** Lists grants as events do. */
  static String text(Grants grants) {
    return grants.list().stream()
        .map(grant ->
            grant.role().word()
                + " "
                + grant.namespaces().stream()
                    .map(NamePattern::text)
                    .collect(Collectors.joining(",")))
        .collect(Collectors.joining("; "));
  }

  private static ObjectFields ofNamespace(@Nullable NamespaceRecord namespace) {
    if (namespace == null) {
      return NONE;
    }
    NamespaceRule rule = namespace.rule();
    ObjectFields fields = new ObjectFields().show("kind", word(rule.kind()));
    SequenceRule sequence = rule.sequence();
    if (sequence != null) {
      fields.showSequence(sequence);
    }
    switch (rule.form()) {
      case Form.Fixed _ -> {}
      case Form.Rendered(var rendering) -> fields.show("rendering", word(rendering));
      case Form.Prefixed(String prefix) -> fields.show("prefix", prefix);
      case Form.LaidOut(SnowflakeRule layout) -> fields.showLayout(layout);
    }
    FormerRetention former = namespace.formerRetention();
    if (!former.equals(FormerRetention.NONE)) {
      fields.show(
          "former_retention", Objects.requireNonNullElse(duration(former.millis()), "forever"));
    }
    return fields
        .show("retention", duration(rule.retentionMillis()))
        .show("closed_through", rule.closing().hasDate() ? rule.closing().through() : null)
        .show("never_issued", namespace.pastUse().neverIssued())
        .conceal("description", rule.description())
        .conceal("labels", rule.labels());
  }

  private void showSequence(SequenceRule rule) {
    show("mode", word(rule.mode()));
    show("start", rule.start());
    show("step", rule.step());
    show("max", rule.max() == SequenceRule.VALUE_MAX ? null : rule.max());
    show("range_size_min", rule.rangeSize().min());
    show("range_size_max", rule.rangeSize().max());
    show("template", rule.template());
    show("reset", word(rule.periods().reset()));
    show("zone", rule.periods().zone());
    show("year_starts", rule.periods().yearStart());
    show("late", duration(rule.periods().lateMillis()));
    show("early", duration(rule.numbering().earlyMillis()));
    show("chronological", rule.numbering().chronological());
    show("series_counter", word(rule.numbering().seriesCounter()));
    show("max_length", limit(rule.numbering().maxLength()));
    conceal("allowed_series", rule.numbering().allowedSeries());
  }

  private void showLayout(SnowflakeRule layout) {
    show("layout.epoch", Instant.ofEpochMilli(layout.epochMillis()));
    show("layout.time_unit_millis", layout.timeUnitMillis());
    show("layout.time_bits", layout.timeBits());
    show("layout.worker_bits", layout.workerBits());
    show("layout.sequence_bits", layout.sequenceBits());
    show("layout.order", word(layout.order()));
    show("workers", layout.workers());
  }

  private static ObjectFields ofKey(@Nullable ApiKeyRecord key) {
    if (key == null) {
      return NONE;
    }
    ApiKeyRecord.Terms terms = key.terms();
    long endMillis = key.lifetime().endMillis();
    return new ObjectFields()
        .show("grants", text(terms.grants()))
        .show("networks", terms.networks().isEmpty() ? null : String.join(", ", terms.networks()))
        .show("ids_per_second", limit(terms.idsPerSecond()))
        .show("expires_at", endMillis == 0 ? null : Instant.ofEpochMilli(endMillis))
        .conceal("description", terms.description());
  }

  private static ObjectFields ofTenant(@Nullable TenantRecord tenant) {
    return tenant == null
        ? NONE
        : new ObjectFields()
            .show("name", tenant.name())
            .show("ids_per_second", limit(tenant.limits().idsPerSecond()))
            .show("ids_per_day", limit(tenant.limits().idsPerDay()))
            .show("namespaces", limit(tenant.limits().namespaces()));
  }

  /**
   * @param reader the tenant that gets the event, and must not learn the settings of another
   */
  private static ObjectFields ofTokenIssuer(View view, TokenIssuerName name, TenantId reader) {
    TokenIssuerRecord stored = view.table(TokenIssuerRecord.TABLE).get(name);
    if (stored == null) {
      return NONE;
    }
    TokenIssuer trusted = stored.trusted();
    ObjectFields fields =
        new ObjectFields()
            .show("tenant", stored.tenant())
            .show("issuer", trusted.issuer())
            .show("audience", trusted.audience())
            .show("algorithms", String.join(", ", trusted.algorithms()))
            .show("grants", text(trusted.grants()))
            .show("matches_client_id", stored.matchesClientId())
            .conceal("jwks", stored.keys())
            .conceal("subjects", trusted.subjects())
            .conceal("claims", trusted.claims())
            .conceal("jwks_uri", trusted.keysFrom());
    if (!stored.tenant().equals(reader)) {
      fields.fields.replaceAll((_, field) -> new Field(field.value(), null));
    }
    return fields;
  }

  private static ObjectFields ofDestination(@Nullable DestinationRecord destination) {
    return destination == null
        ? NONE
        : new ObjectFields()
            .conceal("url", destination.url())
            .conceal("secret", destination.secret());
  }

  private static ObjectFields ofLimits(HistoryLimits limits, View view) {
    return new ObjectFields()
        .show("documents", limits.documents())
        .show("transactions", limits.transactions())
        .show("idempotency_records", limits.idempotencyRecords())
        .show("second_spellings", SecondSpellings.areAllowed(view) ? "allowed" : null);
  }

  /** Adds a field, unless it isn't set. */
  private ObjectFields show(String name, @Nullable Object value) {
    if (value != null) {
      fields.put(name, new Field(value, value.toString()));
    }
    return this;
  }

  private ObjectFields conceal(String name, Object value) {
    fields.put(name, new Field(value, null));
    return this;
  }

  private static boolean isConfidential(@Nullable Field field) {
    return field != null && field.text() == null;
  }

  private static @Nullable Object valueOf(@Nullable Field field) {
    return field == null ? null : field.value();
  }

  private static @Nullable String textOf(@Nullable Field field) {
    String text = field == null ? null : field.text();
    return text == null || text.length() <= VALUE_LENGTH_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(VALUE_LENGTH_MAX + 1, -1)) + "...";
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static @Nullable Long limit(long value) {
    return value == 0 ? null : value;
  }

  private static @Nullable String duration(long millis) {
    if (millis == 0) {
      return null;
    }
    long seconds = millis / 1_000;
    if (seconds % 3_600 == 0) {
      return seconds % 86_400 == 0 ? seconds / 86_400 + "d" : seconds / 3_600 + "h";
    }
    return seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
  }
}
