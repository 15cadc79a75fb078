package io.tidemark.http.edge;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.NameChecks;
import io.tidemark.http.json.BooleanText;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.MalformedJsonException;
import io.tidemark.http.json.RecordBinder;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.DurationText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Parses the fields and parameters that several routes share. */
public final class Requests {

  private static final String NAME_GRAMMAR = NameChecks.NOT_A_NAMESPACE;

  private Requests() {}

  /** Parses a JSON body. */
  public static JsonFields fields(byte[] body) {
    try {
      return JsonFields.parse(body);
    } catch (MalformedJsonException e) {
      throw ProblemException.refused(Problem.Code.REQUEST_MALFORMED, e.reason());
    }
  }

  /** Rejects the request if any field is invalid or unknown. Call it after reading all fields. */
  public static void check(JsonFields fields) {
    var faults = fields.errors();
    if (!faults.isEmpty()) {
      throw HttpProblems.invalid(faults);
    }
  }

  /** Binds the fields to a request record, and rejects the request if any is invalid or unknown. */
  public static <T> T bind(JsonFields fields, Class<T> type) {
    T request = RecordBinder.bind(fields, type);
    check(fields);
    return request;
  }

  /** Parses a namespace name from the query. */
  public static Optional<NamespaceName> namespace(String parameter, @Nullable String text) {
    if (text != null && !NamespaceName.isValid(text)) {
      throw HttpProblems.invalid(parameter, NAME_GRAMMAR);
    }
    return Optional.ofNullable(text).map(NamespaceName::new);
  }

  /** Parses a namespace name from a path. */
  public static NamespaceName namespace(String text) {
    if (!NamespaceName.isValid(text)) {
      throw HttpProblems.invalid("name", NAME_GRAMMAR);
    }
    return new NamespaceName(text);
  }

  /** Parses a node name from a path. */
  public static NodeName member(String text) {
    if (!NodeName.isValid(text)) {
      throw HttpProblems.invalid("name", "is not the name of a node");
    }
    return new NodeName(text);
  }

  /** Parses the field {@code namespace}, and records a field error if it is invalid. */
  public static Optional<NamespaceName> namespaceField(JsonFields fields) {
    Optional<String> text = fields.text("namespace");
    if (text.isPresent() && !NamespaceName.isValid(text.get())) {
      fields.addError("namespace", NAME_GRAMMAR);
      return Optional.empty();
    }
    return text.map(NamespaceName::new);
  }

  /** Parses a tenant name from a path or a parameter. */
  public static TenantId tenant(String field, String text) {
    // Tenant names have the same syntax as namespace names.
    if (!NamespaceName.isValid(text)) {
      throw HttpProblems.invalid(field, NAME_GRAMMAR.replace("namespace", "tenant"));
    }
    return new TenantId(text);
  }

  /** Parses a boolean query parameter. Returns false if it is absent. */
  public static boolean flag(String parameter, @Nullable String text) {
    if (text != null && !BooleanText.isValid(text)) {
      throw HttpProblems.invalid(parameter, "must be true or false");
    }
    return text != null && BooleanText.isTrue(text);
  }

  /** Parses the long-poll timeout from the query parameter {@code wait}. */
  public static Optional<Duration> wait(@Nullable String wait, Duration max) {
    if (wait == null) {
      return Optional.empty();
    }
    OptionalLong millis = DurationText.parse(wait);
    if (millis.isEmpty()) {
      throw HttpProblems.invalid(
          "wait",
          "must be a whole number of seconds, from \"1s\" to \"%ds\"; omit it for no wait"
              .formatted(max.toSeconds()));
    }
    if (millis.getAsLong() > max.toMillis()) {
      throw HttpProblems.invalid(
          "wait", "must be a duration of %d s at most".formatted(max.toSeconds()));
    }
    return Optional.of(Duration.ofMillis(millis.getAsLong()));
  }

  /** Parses a query parameter that names a day. Returns null if it is absent or empty. */
  public static @Nullable LocalDate day(String parameter, @Nullable String text) {
    try {
      return text == null || text.isEmpty() ? null : LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      throw HttpProblems.invalid(parameter, "must be a date such as 2026-12-31");
    }
  }
}
