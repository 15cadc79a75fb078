package io.tidemark.http.edge;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.NameChecks;
import io.tidemark.http.json.DurationText;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.MalformedJsonException;
import io.tidemark.http.json.RecordBinder;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.problem.HttpProblem;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Parses the fields and parameters that several routes share. */
public final class Requests {

  private static final String NAME_GRAMMAR = NameChecks.NOT_A_NAMESPACE;

  private Requests() {}

  /** Parses a JSON body. */
  public static JsonFields fields(byte[] body) throws ApiErrorException {
    try {
      return JsonFields.parse(body);
    } catch (MalformedJsonException e) {
      throw ApiError.of(HttpProblem.REQUEST_MALFORMED, e.reason()).asException();
    }
  }

  /** Rejects the request if any field is invalid or unknown. Call it after reading all fields. */
  public static void check(JsonFields fields) throws ApiErrorException {
    var faults = fields.errors();
    if (!faults.isEmpty()) {
      throw ApiError.invalid(faults).asException();
    }
  }

  /** Binds the fields to a request record, and rejects the request if any is invalid or unknown. */
  public static <T> T bind(JsonFields fields, Class<T> type) throws ApiErrorException {
    T request = RecordBinder.bind(fields, type);
    check(fields);
    return request;
  }

  /** Parses a namespace name from the query. */
  public static Optional<NamespaceName> namespace(String parameter, @Nullable String text)
      throws ApiErrorException {
    if (text != null && !NamespaceName.isValid(text)) {
      throw ApiError.invalid(parameter, NAME_GRAMMAR).asException();
    }
    return Optional.ofNullable(text).map(NamespaceName::new);
  }

  /** Parses a namespace name from a path. */
  public static NamespaceName namespace(String text) throws ApiErrorException {
    if (!NamespaceName.isValid(text)) {
      throw ApiError.invalid("name", NAME_GRAMMAR).asException();
    }
    return new NamespaceName(text);
  }

  /** Parses a node name from a path. */
  public static NodeName member(String text) throws ApiErrorException {
    if (!NodeName.isValid(text)) {
      throw ApiError.invalid("name", "is not the name of a node").asException();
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
  public static TenantId tenant(String field, String text) throws ApiErrorException {
    // Tenant names have the same syntax as namespace names.
    if (!NamespaceName.isValid(text)) {
      throw ApiError.invalid(field, NAME_GRAMMAR.replace("namespace", "tenant")).asException();
    }
    return new TenantId(text);
  }

  /** Parses the long-poll timeout from the query parameter {@code wait}. */
  public static Optional<Duration> wait(@Nullable String wait, Duration max)
      throws ApiErrorException {
    Optional<String> text = Optional.ofNullable(wait);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    OptionalLong millis = DurationText.parse(text.get());
    if (millis.isEmpty() || millis.getAsLong() > max.toMillis()) {
      throw ApiError.invalid(
              "wait", "must be a duration of %d s at most".formatted(max.toSeconds()))
          .asException();
    }
    return Optional.of(Duration.ofMillis(millis.getAsLong()));
  }
}
