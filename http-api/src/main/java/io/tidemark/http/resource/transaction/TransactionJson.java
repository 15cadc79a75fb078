package io.tidemark.http.resource.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.transaction.TransactionBody.NumberAt;
import io.tidemark.node.service.Transactions.Numbers;
import io.tidemark.node.service.Transactions.TransactionStatus;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Writes transactions as JSON. */
final class TransactionJson {

  private TransactionJson() {}

  static void write(JsonGenerator json, TransactionStatus transaction) throws IOException {
    json.writeStringField("id", transaction.id());
    json.writeStringField("state", Requests.apiName(transaction.state()));
    long attempt = transaction.attempt();
    json.writeStringField(
        "attempt", attempt == TransactionAttempts.NONE ? null : Long.toString(attempt));
    json.writeStringField("ref", orNull(transaction.ref()));
    json.writeStringField("opened_at", transaction.opened().toString());
    json.writeStringField("expires_at", transaction.expires().map(Instant::toString).orElse(null));
    json.writeStringField("ended_at", transaction.ended().map(Instant::toString).orElse(null));
    json.writeStringField("reason", orNull(transaction.reason()));
    json.writeStringField("by", orNull(transaction.by()));
    json.writeArrayFieldStart("reserved");
    for (Numbers numbers : transaction.numbers()) {
      json.writeStartObject();
      json.writeStringField("namespace", numbers.namespace().value());
      json.writeNumberField("count", numbers.count());
      json.writeStringField(
          "number_at", Requests.apiName(numbers.early() ? NumberAt.RESERVE : NumberAt.COMMIT));
      json.writeStringField("period", numbers.period().orElse(null));
      if (numbers.ids().isEmpty()) {
        json.writeNullField("ids");
      } else {
        json.writeArrayFieldStart("ids");
        for (String id : numbers.ids()) {
          json.writeString(id);
        }
        json.writeEndArray();
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
