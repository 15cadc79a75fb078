package io.tidemark.http.resource.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.http.edge.Requests;
import io.tidemark.node.service.Compensations.CompensationStatus;
import java.io.IOException;
import java.time.Instant;

/** Writes compensations as JSON. */
final class CompensationJson {

  private CompensationJson() {}

  static void write(JsonGenerator json, CompensationStatus compensation) throws IOException {
    json.writeStringField("id", compensation.id());
    json.writeStringField("transaction", compensation.transaction());
    json.writeNumberField("step", compensation.step());
    json.writeStringField("state", Requests.apiName(compensation.phase()));
    json.writeStringField("url", compensation.call().url());
    json.writeStringField("body", compensation.call().body());
    json.writeNumberField("attempts", compensation.attempts());
    json.writeStringField(
        "next_attempt_at", compensation.next().map(Instant::toString).orElse(null));
    if (compensation.status() == 0) {
      json.writeNullField("last_status");
    } else {
      json.writeNumberField("last_status", compensation.status());
    }
    json.writeStringField("reason", compensation.detail().isEmpty() ? null : compensation.detail());
    json.writeStringField("changed_at", compensation.changed().toString());
    json.writeStringField("by", compensation.by().isEmpty() ? null : compensation.by());
  }
}
