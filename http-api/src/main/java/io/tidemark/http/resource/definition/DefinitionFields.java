package io.tidemark.http.resource.definition;

import io.tidemark.access.NamePattern;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.access.ClaimsField;
import io.tidemark.http.api.access.KeySet;
import io.tidemark.http.api.access.TenantQuotas;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.JsonFields;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.node.service.request.DurationText;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes an object's settings as a person would: the shortest body that stores them, in a fixed
 * order. Two objects have the same settings exactly if these fields are equal.
 */
final class DefinitionFields {

  private static final List<String> NUMBERS =
      List.of(
          "start",
          "step",
          "max",
          "range_size_min",
          "range_size_max",
          "ids_per_second",
          "ids_per_day");

  private static final Map<Kind, ObjectNode> DEFAULT_RULES = new ConcurrentHashMap<>();

  private DefinitionFields() {}

  static Map<String, Object> of(TenantRecord tenant) {
    ObjectNode limits = ApiJson.MAPPER.valueToTree(TenantQuotas.of(tenant.limits()));
    limits.removeNulls();
    return limits.isEmpty() ? Map.of() : Map.of("limits", withNumbers(limits));
  }

  static Map<String, Object> of(NamespaceRecord namespace) {
    NamespaceRule rule = namespace.rule();
    ObjectNode defaults = DEFAULT_RULES.computeIfAbsent(rule.kind(), DefinitionFields::defaultRule);
    ObjectNode fields = withoutDefaults(Namespace.ruleOf(namespace), defaults);
    fields.remove("name");
    if (fields.get("layout") instanceof ObjectNode layout) {
      fields.set("layout", shortened(layout, defaults.path("layout")));
    }
    if (rule.retentionMillis() > 0) {
      fields.put("retention", DurationText.withYears(rule.retentionMillis()));
    }
    Map<String, Object> definition = new LinkedHashMap<>();
    definition.put("kind", ApiNames.of(rule.kind()));
    definition.putAll(withNumbers(fields));
    return definition;
  }

  static Map<String, Object> of(TokenIssuerRecord issuer) {
    TokenIssuer trusted = issuer.trusted();
    Map<String, Object> fields = new LinkedHashMap<>();
    if (!issuer.tenant().equals(TenantId.DEFAULT)) {
      fields.put("tenant", issuer.tenant().value());
    }
    fields.put("issuer", trusted.issuer());
    fields.put("audience", trusted.audience());
    fields.put("algorithms", trusted.algorithms());
    if (!trusted.subjects().isEmpty()) {
      fields.put("subjects", trusted.subjects());
    }
    if (!trusted.claims().isEmpty()) {
      fields.put("claims", ClaimsField.of(trusted.claims()));
    }
    if (trusted.keysFrom().isEmpty()) {
      List<?> keys =
          KeySet.of(issuer.keys()).keys().stream()
              .map(key -> new TreeMap<>(key.members()))
              .toList();
      fields.put("jwks", Map.of("keys", keys));
    } else {
      fields.put("jwks_uri", trusted.keysFrom());
    }
    fields.put(
        "grants",
        trusted.grants().list().stream()
            .map(grant -> {
              Map<String, Object> each = new LinkedHashMap<>();
              each.put("role", grant.role().word());
              if (!grant.namespaces().equals(List.of(NamePattern.ANY))) {
                each.put("namespaces", grant.namespaces().stream().map(NamePattern::text).toList());
              }
              return each;
            })
            .toList());
    return fields;
  }

  private static ObjectNode defaultRule(Kind kind) {
    NamespaceRule standard =
        kind == Kind.SEQUENCE ? NamespaceRule.of(SequenceRule.DEFAULT) : NamespaceRule.of(kind);
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, NamespaceName.DEFAULT);
    ObjectNode rule =
        Namespace.ruleOf(NamespaceRecord.of(key, 1, 1, standard, NamespaceRecord.PastUse.NONE));
    rule.remove("prefix"); // It is required, even if it is empty.
    // A response has these only where they matter.
    return rule.put("zone", SequenceRule.ZONE_DEFAULT)
        .put("series_counter", ApiNames.of(SeriesCounter.SEPARATE));
  }

  private static ObjectNode withoutDefaults(ObjectNode fields, JsonNode defaults) {
    ObjectNode rest = ApiJson.MAPPER.createObjectNode();
    fields.forEachEntry((name, value) -> {
      if (!value.isNull() && !value.equals(defaults.get(name))) {
        rest.set(name, value);
      }
    });
    return rest;
  }

  /** A preset stands for all fields but the epoch. */
  private static ObjectNode shortened(ObjectNode layout, JsonNode defaults) {
    SnowflakePreset preset =
        ApiNames.find(SnowflakePreset.class, layout.path("preset").asString("")).orElse(null);
    if (preset == null) {
      return withoutDefaults(layout, defaults);
    }
    long epoch = Instant.parse(layout.path("epoch").asString()).toEpochMilli();
    return preset.needsEpoch() || epoch != preset.layout().epochMillis()
        ? layout.retain("preset", "epoch")
        : layout.retain("preset");
  }

  /** Only the numbers that JSON can't hold exactly stay strings. */
  private static Map<String, Object> withNumbers(ObjectNode fields) {
    Map<String, Object> plain = new LinkedHashMap<>();
    fields.forEachEntry((name, value) -> {
      boolean exact =
          NUMBERS.contains(name) && Long.parseLong(value.asString()) <= JsonFields.EXACT_MAX;
      plain.put(name, exact ? Long.valueOf(value.asString()) : value);
    });
    return plain;
  }
}
