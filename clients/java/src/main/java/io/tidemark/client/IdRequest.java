package io.tidemark.client;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * A request for IDs. Immutable: each method returns a new request.
 *
 * <pre>{@code IdRequest.of("invoices").ref("order-8812")}</pre>
 */
public final class IdRequest {
  private final Map<String, Object> fields;
  private final String idempotencyKey;

  private IdRequest(Map<String, Object> fields, String idempotencyKey) {
    this.fields = fields;
    this.idempotencyKey = idempotencyKey;
  }

  /** Requests one ID from a namespace. */
  public static IdRequest of(String namespace) {
    return new IdRequest(Map.of("namespace", namespace), "");
  }

  /** Requests one ID in a format that needs no namespace, such as {@code uuid7} or {@code ulid}. */
  public static IdRequest ofFormat(String format) {
    return new IdRequest(Map.of("format", format), "");
  }

  private IdRequest with(String name, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(fields);
    more.put(name, value);
    return new IdRequest(more, idempotencyKey);
  }

  /** Sets the number of IDs, up to 10,000. */
  public IdRequest count(int count) {
    return with("count", (long) count);
  }

  /** Sets the document date, which selects the period and which the template can print. */
  public IdRequest date(LocalDate date) {
    return with("date", date.toString());
  }

  /**
   * Sets the series, such as a customer or branch, that the template prints as {@code {series}}.
   * For unprinted series, see also {@link TidemarkClient#series}.
   */
  public IdRequest series(String series) {
    return with("series", series);
  }

  /**
   * Binds the ID to a document. The same ref always gets the same ID, from any client. Only for a
   * namespace, which can be of any kind, and only with a count of one.
   */
  public IdRequest ref(String document) {
    return with("ref", Arguments.notNull("ref", document));
  }

  /** Names the document of the same namespace that this one corrects, as a credit note does. */
  public IdRequest corrects(String id) {
    return with("corrects", Arguments.notNull("the corrected ID", id));
  }

  /** Names the document of another namespace that this one corrects. */
  public IdRequest corrects(String namespace, String id) {
    return corrects(id).with("corrects_namespace", namespace);
  }

  /**
   * Makes the request idempotent: sending it again within a day returns the same IDs, so call this
   * again for new IDs. This is slower, because each such request is written to disk on a majority
   * of nodes.
   */
  public IdRequest once() {
    return once(UUID.randomUUID().toString());
  }

  /**
   * Like {@link #once()}, with your own key, so that you can also retry after a restart.
   *
   * @param idempotencyKey 1 to 255 visible ASCII characters; unique to this request
   * @throws IllegalArgumentException if it is empty
   */
  public IdRequest once(String idempotencyKey) {
    return new IdRequest(fields, Arguments.notEmpty("idempotencyKey", idempotencyKey));
  }

  ClientRequest call() {
    return ClientRequest.post("/v1/generate", fields)
        .withIdempotencyKey(idempotencyKey)
        .withDurable(fields.containsKey("ref") || !idempotencyKey.isEmpty());
  }

  @Override
  public String toString() {
    return Json.write(fields);
  }
}
