package io.tidemark.http.edge;

import io.tidemark.access.Role;
import io.tidemark.core.NamespaceName;
import io.tidemark.core.NodeName;
import io.tidemark.core.TenantId;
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

/** Reads what several calls take. */
public final class Requests {

  private static final String NAME_GRAMMAR =
      "is not a namespace name: 1 to 63 characters of a-z, 0-9, '.', '_' and '-', the first a"
          + " letter or a digit";

  private Requests() {}

  /** The fields of a body. */
  public static JsonFields fields(byte[] body) throws RefusedException {
    try {
      return JsonFields.parse(body);
    } catch (MalformedJsonException e) {
      throw Refusal.of(EdgeProblem.REQUEST_MALFORMED, e.reason()).asException();
    }
  }

  /** Refuses a body if anything is wrong with it; to be called when every field was taken. */
  public static void check(JsonFields fields) throws RefusedException {
    var faults = fields.faults();
    if (!faults.isEmpty()) {
      throw Refusal.invalid(faults).asException();
    }
  }

  /** The namespace that a path names. */
  public static NamespaceName namespace(String text) throws RefusedException {
    if (!NamespaceName.isValid(text)) {
      throw Refusal.invalid("name", NAME_GRAMMAR).asException();
    }
    return new NamespaceName(text);
  }

  /** The node that a path names. */
  public static NodeName member(String text) throws RefusedException {
    if (!NodeName.isValid(text)) {
      throw Refusal.invalid("name", "is not the name of a node").asException();
    }
    return new NodeName(text);
  }

  /** The namespace that the parameter {@code namespace} names. */
  public static Optional<NamespaceName> namespaceParameter(Exchange exchange)
      throws RefusedException {
    Optional<String> text = exchange.parameter("namespace");
    if (text.isPresent() && !NamespaceName.isValid(text.get())) {
      throw Refusal.invalid("namespace", NAME_GRAMMAR).asException();
    }
    return text.map(NamespaceName::new);
  }

  /** The namespace that the field {@code namespace} names; notes a fault if none can have it. */
  public static Optional<NamespaceName> namespaceField(JsonFields fields) {
    Optional<String> text = fields.text("namespace");
    if (text.isPresent() && !NamespaceName.isValid(text.get())) {
      fields.fault("namespace", NAME_GRAMMAR);
      return Optional.empty();
    }
    return text.map(NamespaceName::new);
  }

  /** The tenant that a path or a parameter names. */
  public static TenantId tenant(String field, String text) throws RefusedException {
    // A tenant's name has the grammar of a namespace's.
    if (!NamespaceName.isValid(text)) {
      throw Refusal.invalid(field, NAME_GRAMMAR.replace("namespace", "tenant")).asException();
    }
    return new TenantId(text);
  }

  /** The tenant that the field {@code tenant} names; notes a fault if none can have it. */
  public static Optional<TenantId> tenantField(JsonFields fields) {
    Optional<String> text = fields.text("tenant");
    if (text.isPresent() && !NamespaceName.isValid(text.get())) {
      fields.fault("tenant", NAME_GRAMMAR.replace("namespace", "tenant"));
      return Optional.empty();
    }
    return text.map(TenantId::new);
  }

  /** A duration, such as {@code 90d}; notes a fault if the field is anything else. */
  public static Optional<Duration> duration(JsonFields fields, String name) {
    Optional<String> given = fields.document(name);
    OptionalLong millis = given.map(DurationText::parse).orElse(OptionalLong.empty());
    if (given.isPresent() && millis.isEmpty()) {
      fields.fault(name, DurationText.FAULT);
    }
    return millis.isEmpty() ? Optional.empty() : Optional.of(Duration.ofMillis(millis.getAsLong()));
  }

  /** A limit; 0 if the field is left out, which means none. */
  public static long limit(JsonFields fields, String name) {
    boolean given = fields.has(name);
    long limit = fields.wideInteger(name, given ? 1 : 0);
    if (given && limit < 1) {
      fields.fault(name, "must be at least 1; null for no limit");
    }
    return limit;
  }

  /** How many items a page shall have. */
  public static int pageSize(Exchange exchange, int otherwise, int most) throws RefusedException {
    String text = exchange.parameter("limit").orElse(String.valueOf(otherwise));
    int limit = text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
    if (limit < 1 || limit > most) {
      throw Refusal.invalid("limit", "must be an integer from 1 to %d".formatted(most))
          .asException();
    }
    return limit;
  }

  /** How long to wait for something, as the parameter {@code wait} says. */
  public static Optional<Duration> wait(Exchange exchange, Duration most) throws RefusedException {
    Optional<String> text = exchange.parameter("wait");
    if (text.isEmpty()) {
      return Optional.empty();
    }
    OptionalLong millis = DurationText.parse(text.get());
    if (millis.isEmpty() || millis.getAsLong() > most.toMillis()) {
      throw Refusal.invalid(
              "wait", "must be a duration of %d s at most".formatted(most.toSeconds()))
          .asException();
    }
    return Optional.of(Duration.ofMillis(millis.getAsLong()));
  }

  /** How fresh a read must be: as the parameter {@code consistency} says, or linearizable. */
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

  /** The constant that a word stands for: its name in lower case. */
  public static <E extends Enum<E>> Optional<E> constant(Class<E> type, String word) {
    return Arrays.stream(type.getEnumConstants())
        .filter(constant -> word(constant).equals(word))
        .findFirst();
  }

  /** All words of a type, for people. */
  public static <E extends Enum<E>> String words(Class<E> type) {
    return Arrays.stream(type.getEnumConstants())
        .map(Requests::word)
        .collect(Collectors.joining(", "));
  }

  /** How a constant is written. */
  public static String word(Enum<?> constant) {
    return constant instanceof Role role ? role.word() : constant.name().toLowerCase(Locale.ROOT);
  }
}
