package io.tidemark.http.edge;

import io.tidemark.access.Role;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.json.DurationText;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.MalformedJsonException;
import io.tidemark.node.service.Namespaces.Consistency;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Parses the fields and parameters that several routes share. */
public final class Requests {

  private static final String NAME_GRAMMAR =
      "is not a namespace name: 1 to 63 characters of a-z, 0-9, '.', '_' and '-', the first a"
          + " letter or a digit";

  private Requests() {}

  /** Parses a JSON body. */
  public static JsonFields fields(byte[] body) throws RefusedException {
    try {
      return JsonFields.parse(body);
    } catch (MalformedJsonException e) {
      throw Refusal.of(EdgeProblem.REQUEST_MALFORMED, e.reason()).asException();
    }
  }

  /** Rejects the request if any field is invalid or unknown. Call it after reading all fields. */
  public static void check(JsonFields fields) throws RefusedException {
    var faults = fields.faults();
    if (!faults.isEmpty()) {
      throw Refusal.invalid(faults).asException();
    }
  }

  /** Parses a namespace name from a path. */
  public static NamespaceName namespace(String text) throws RefusedException {
    if (!NamespaceName.isValid(text)) {
      throw Refusal.invalid("name", NAME_GRAMMAR).asException();
    }
    return new NamespaceName(text);
  }

  /** Parses a node name from a path. */
  public static NodeName member(String text) throws RefusedException {
    if (!NodeName.isValid(text)) {
      throw Refusal.invalid("name", "is not the name of a node").asException();
    }
    return new NodeName(text);
  }

  /** Parses the query parameter {@code namespace}. */
  public static Optional<NamespaceName> namespaceParameter(Exchange exchange)
      throws RefusedException {
    Optional<String> text = exchange.parameter("namespace");
    if (text.isPresent() && !NamespaceName.isValid(text.get())) {
      throw Refusal.invalid("namespace", NAME_GRAMMAR).asException();
    }
    return text.map(NamespaceName::new);
  }

  /** Parses the field {@code namespace}, and records a field error if it is invalid. */
  public static Optional<NamespaceName> namespaceField(JsonFields fields) {
    Optional<String> text = fields.text("namespace");
    if (text.isPresent() && !NamespaceName.isValid(text.get())) {
      fields.fault("namespace", NAME_GRAMMAR);
      return Optional.empty();
    }
    return text.map(NamespaceName::new);
  }

  /** Parses a tenant name from a path or a parameter. */
  public static TenantId tenant(String field, String text) throws RefusedException {
    // Tenant names have the same syntax as namespace names.
    if (!NamespaceName.isValid(text)) {
      throw Refusal.invalid(field, NAME_GRAMMAR.replace("namespace", "tenant")).asException();
    }
    return new TenantId(text);
  }

  /** Parses the field {@code tenant}, and records a field error if it is invalid. */
  public static Optional<TenantId> tenantField(JsonFields fields) {
    Optional<String> text = fields.text("tenant");
    if (text.isPresent() && !NamespaceName.isValid(text.get())) {
      fields.fault("tenant", NAME_GRAMMAR.replace("namespace", "tenant"));
      return Optional.empty();
    }
    return text.map(TenantId::new);
  }

  /** Parses a duration such as {@code 90d}, and records a field error if it is invalid. */
  public static Optional<Duration> duration(JsonFields fields, String name) {
    Optional<String> given = fields.document(name);
    OptionalLong millis = given.map(DurationText::parse).orElse(OptionalLong.empty());
    if (given.isPresent() && millis.isEmpty()) {
      fields.fault(name, DurationText.FAULT);
    }
    return millis.isEmpty() ? Optional.empty() : Optional.of(Duration.ofMillis(millis.getAsLong()));
  }

  /** Parses a limit. Returns 0, meaning unlimited, if the field is omitted. */
  public static long limit(JsonFields fields, String name) {
    boolean given = fields.has(name);
    long limit = fields.wideInteger(name, given ? 1 : 0);
    if (given && limit < 1) {
      fields.fault(name, "must be at least 1; null for no limit");
    }
    return limit;
  }

  /** Parses the page size from the query parameter {@code limit}. */
  public static int pageSize(Exchange exchange, int defaultSize, int max) throws RefusedException {
    String text = exchange.parameter("limit").orElse(String.valueOf(defaultSize));
    int limit = text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
    if (limit < 1 || limit > max) {
      throw Refusal.invalid("limit", "must be an integer from 1 to %d".formatted(max))
          .asException();
    }
    return limit;
  }

  /** Parses the long-poll timeout from the query parameter {@code wait}. */
  public static Optional<Duration> wait(Exchange exchange, Duration max) throws RefusedException {
    Optional<String> text = exchange.parameter("wait");
    if (text.isEmpty()) {
      return Optional.empty();
    }
    OptionalLong millis = DurationText.parse(text.get());
    if (millis.isEmpty() || millis.getAsLong() > max.toMillis()) {
      throw Refusal.invalid("wait", "must be a duration of %d s at most".formatted(max.toSeconds()))
          .asException();
    }
    return Optional.of(Duration.ofMillis(millis.getAsLong()));
  }

  /** Parses the query parameter {@code consistency}, which defaults to linearizable. */
  public static Consistency consistency(Exchange exchange) throws RefusedException {
    Optional<String> text = exchange.parameter("consistency");
    if (text.isEmpty()) {
      return Consistency.LINEARIZABLE;
    }
    return constant(Consistency.class, text.get())
        .orElseThrow(
            () ->
                Refusal.invalid("consistency", "must be one of " + words(Consistency.class))
                    .asException());
  }

  /** Returns the enum constant with the given {@link #word}. */
  public static <E extends Enum<E>> Optional<E> constant(Class<E> type, String word) {
    return Arrays.stream(type.getEnumConstants())
        .filter(constant -> word(constant).equals(word))
        .findFirst();
  }

  /** Lists the API names of an enum's constants, for messages. */
  public static <E extends Enum<E>> String words(Class<E> type) {
    return Arrays.stream(type.getEnumConstants())
        .map(Requests::word)
        .collect(Collectors.joining(", "));
  }

  /** Returns the API name of a constant, normally its name in lower case. */
  public static String word(Enum<?> constant) {
    return constant instanceof Role role ? role.word() : constant.name().toLowerCase(Locale.ROOT);
  }
}
