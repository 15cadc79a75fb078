package io.tidemark.http.resource.transaction;

import io.tidemark.core.compensation.CallAddress;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.http.json.JsonFields;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;

/** Parses compensations from request bodies. */
final class CompensationBody {

  /** The default webhook body. */
  private static final String EMPTY = "{}";

  private CompensationBody() {}

  /** Parses the compensations that a transaction is opened with. */
  static List<Compensation> list(JsonFields fields) {
    List<Compensation> calls =
        fields.objects("compensations").stream().map(CompensationBody::read).toList();
    if (calls.size() > Compensation.COUNT_MAX) {
      fields.addError(
          "compensations", "must have at most %d items".formatted(Compensation.COUNT_MAX));
    } else if (new HashSet<>(calls).size() < calls.size()) {
      fields.addError("compensations", "has two identical items; give them different bodies");
    }
    return calls;
  }

  static Compensation read(JsonFields fields) {
    String url = fields.text("url").orElse("");
    checkUrl(fields, url);
    String body = fields.document("body").orElse(EMPTY);
    if (body.getBytes(StandardCharsets.UTF_8).length > Compensation.BODY_BYTES_MAX) {
      fields.addError(
          "body",
          "has more than %d bytes; send what the receiver needs to find the rest"
              .formatted(Compensation.BODY_BYTES_MAX));
    }
    return new Compensation(url, body);
  }

  static void checkUrl(JsonFields fields, String url) {
    if (CallAddress.parse(url).isEmpty()) {
      fields.addError(
          "url",
          ("must be http:// or https:// with a host and a path, such as"
                  + " https://shop.example.com/undo, up to %d characters, without user info or a"
                  + " fragment, and without %%25 or .. segments in the path")
              .formatted(CallAddress.LENGTH_MAX));
    }
  }
}
