package io.tidemark.http.openapi;

import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.HttpProblem;
import io.tidemark.http.problem.ProblemType;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.request.Problem;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fields and models that several operations share. */
final class CommonSchemas {

  /** The body of every error response. */
  static final Model PROBLEM =
      Model.response(
          "Problem",
          Field.text("type", "`urn:tidemark:problem:` and the code"),
          Field.text("title", "A short summary, the same for every problem with this code"),
          Field.number("status", "The HTTP status"),
          Field.text("detail", "What went wrong, and how to fix it"),
          Field.text("code", "The stable code that clients should match on. " + codes()),
          Field.text(
              "request_id",
              "The value of the `X-Request-Id` header, also found in" + " the node's log"),
          Field.word("outcome", Problem.Effect.class, "Whether the request may have taken effect"),
          Field.flag("retryable", "Whether the same request can safely be retried"),
          Field.objects(
                  "errors",
                  Model.response(
                      "FieldError",
                      Field.text("field", "Field or parameter"),
                      Field.text("detail", "What is wrong with it")),
                  "The errors of individual fields")
              .optional());

  static final Field TENANT =
      Field.text("tenant", "The tenant to act on; only a root key may name another tenant");

  static final Field CONSISTENCY =
      Field.word(
          "consistency",
          Consistency.class,
          "The read consistency; `local` reads this node's applied state");

  static final Field PAGE_TOKEN =
      Field.text("page_token", "`next_page_token` of the previous page; omit for the first page");

  static final Field NEXT_PAGE_TOKEN =
      Field.text("next_page_token", "Null on the last page").nullable();

  static final Field IDEMPOTENCY_KEY =
      Field.text(IdempotencyKey.NAME.toString(), "A random key that makes the request idempotent");

  static final Field REPLAYED =
      Field.text(
          IdempotencyKey.REPLAYED.toString(),
          "`true` if this is the replayed result of an earlier request");

  /** The fields that report how far a change has propagated. */
  static final List<Field> IN_FORCE =
      List.of(
          Field.texts("in_force_on", "Nodes that have applied the change"),
          Field.objects(
              "still_holding",
              Model.response(
                  "HoldingNode",
                  Field.text("node", "The node's name"),
                  Field.time(
                      "until", "The latest time at which it stops using the previous state")),
              "Nodes that may still use the previous state"));

  /** The same fields as optional, for models that reads return too. */
  static final List<Field> IN_FORCE_AFTER_CHANGES = IN_FORCE.stream().map(Field::optional).toList();

  /** The response to a deletion. */
  static final Model DELETED =
      Model.response(
          "Deleted",
          Stream.concat(
                  Stream.of(
                      Field.text("name", "The name of the deleted object"),
                      Field.flag("deleted", "True")),
                  IN_FORCE_AFTER_CHANGES.stream())
              .toList());

  private CommonSchemas() {}

  /** Returns the page size parameter. */
  static Field limit(int max) {
    return Field.number("limit", 1, max, "Maximum number of items to return");
  }

  private static String codes() {
    return Stream.concat(
            Stream.of(HttpProblem.values()).map(HttpProblem::type),
            Stream.of(Problem.Code.values())
                .map(code -> ApiError.of(Problem.refused(code, "")).type()))
        .collect(
            Collectors.groupingBy(
                ProblemType::status,
                TreeMap::new,
                Collectors.mapping(type -> "`" + type.code() + "`", Collectors.joining(", "))))
        .entrySet()
        .stream()
        .map(codes -> "%d: %s".formatted(codes.getKey(), codes.getValue()))
        .collect(Collectors.joining(". ", "", ". Later releases may add codes."));
  }
}
