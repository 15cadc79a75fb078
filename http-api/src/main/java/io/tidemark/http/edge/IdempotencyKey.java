package io.tidemark.http.edge;

import io.netty.util.AsciiString;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.Idempotency;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the {@code Idempotency-Key} header, whose value may be quoted or bare. */
public final class IdempotencyKey {

  public static final AsciiString NAME = AsciiString.cached("Idempotency-Key");

  /** Marks a response as the replayed result of an earlier request. */
  public static final AsciiString REPLAYED = AsciiString.cached("Idempotent-Replayed");

  /** Reports until when a retry returns the same IDs. */
  public static final AsciiString EXPIRES = AsciiString.cached("Idempotency-Expires");

  private IdempotencyKey() {}

  /**
   * Parses the idempotency key of a request.
   *
   * @param values the values of the header
   * @return null if the header is absent
   */
  public static Idempotency.@Nullable ByKey of(List<String> values) {
    if (values.isEmpty()) {
      return null;
    }
    String text = values.getFirst().strip();
    boolean quoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    String key = quoted ? text.substring(1, text.length() - 1) : text;
    if (values.size() > 1
        || key.isEmpty()
        || key.length() > Idempotency.LENGTH_MAX
        || !key.chars().allMatch(c -> c > ' ' && c < 0x7F)) {
      throw HttpProblems.invalid(
          NAME.toString(),
          "must be a single value of 1 to %d visible ASCII characters"
              .formatted(Idempotency.LENGTH_MAX));
    }
    return new Idempotency.ByKey(key);
  }
}
