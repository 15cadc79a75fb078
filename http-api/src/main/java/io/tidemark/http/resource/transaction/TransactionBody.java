package io.tidemark.http.resource.transaction;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.namespace.RuleParser;
import io.tidemark.node.service.Transactions.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The request body that opens a transaction.
 *
 * @param ref the caller's name for the document; may be empty
 * @param life how long it may stay open
 * @param compensations the webhooks to call if it is aborted
 */
record TransactionBody(
    List<Item> items, String ref, Duration life, List<Compensation> compensations) {

  private static final Pattern ATTEMPT = Pattern.compile("[1-9][0-9]{0,17}");
  private static final Duration LIFE_DEFAULT = Duration.ofMinutes(15);
  private static final Duration LIFE_MAX = Duration.ofMillis(TransactionRecord.OPEN_MILLIS_MAX);

  /** When the numbers are assigned. */
  enum NumberAt {
    COMMIT,
    RESERVE
  }

  static TransactionBody read(byte[] body) throws ApiErrorException {
    JsonFields fields = Requests.fields(body);
    List<JsonFields> given = fields.objects("reserve");
    if (given.isEmpty() || given.size() > TransactionCommand.ITEMS_MAX) {
      fields.addError(
          "reserve",
          "must have 1 to %d items, such as [{\"namespace\":\"invoices\",\"count\":1}]"
              .formatted(TransactionCommand.ITEMS_MAX));
    }
    List<Item> items = new ArrayList<>();
    given.forEach(item -> item(item).ifPresent(items::add));
    String ref = fields.text("ref").orElse("");
    if (ref.length() > IdempotentCommand.BindRef.REF_LENGTH_MAX) {
      fields.addError(
          "ref", "has more than %d characters".formatted(IdempotentCommand.BindRef.REF_LENGTH_MAX));
    }
    Duration life = Requests.duration(fields, "ttl").orElse(LIFE_DEFAULT);
    if (life.compareTo(LIFE_MAX) > 0) {
      fields.addError("ttl", "must not be longer than %d days".formatted(LIFE_MAX.toDays()));
    }
    List<Compensation> compensations = CompensationBody.list(fields);
    Requests.check(fields);
    return new TransactionBody(items, ref, life, compensations);
  }

  private static Optional<Item> item(JsonFields fields) {
    Optional<NamespaceName> namespace = Requests.namespaceField(fields);
    if (namespace.isEmpty()) {
      fields.addError("namespace", "is required");
    }
    int count = (int) fields.integer("count", 1, TransactionCommand.COUNT_MAX).orElse(1);
    NumberAt moment = RuleParser.constant(fields, "number_at", NumberAt.class, NumberAt.COMMIT);
    return namespace.map(name -> new Item(name, count, moment == NumberAt.RESERVE));
  }

  /** Parses the optional field {@code attempt}. */
  static long attempt(JsonFields fields) {
    Optional<String> text = fields.text("attempt");
    if (text.isEmpty()) {
      return TransactionAttempts.NONE;
    }
    if (!ATTEMPT.matcher(text.get()).matches()) {
      fields.addError(
          "attempt", "must be the attempt from the response that opened the transaction");
      return TransactionAttempts.NONE;
    }
    return Long.parseLong(text.get());
  }

  /** Parses a body whose only field is the optional {@code reason}. */
  static String reason(byte[] body) throws ApiErrorException {
    JsonFields fields = Requests.fields(body);
    String reason = reason(fields);
    Requests.check(fields);
    return reason;
  }

  /** Parses the optional field {@code reason}. */
  static String reason(JsonFields fields) {
    String reason = fields.text("reason").orElse("");
    if (reason.length() > TransactionRecord.REASON_LENGTH_MAX) {
      fields.addError(
          "reason", "has more than %d characters".formatted(TransactionRecord.REASON_LENGTH_MAX));
    }
    return reason;
  }
}
