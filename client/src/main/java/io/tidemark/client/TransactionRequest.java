package io.tidemark.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A request for numbers that are assigned atomically: all or none. Immutable: each method returns a
 * new request.
 *
 * <pre>{@code TransactionRequest.named("order-8812").numbers("invoices", 1)}</pre>
 */
public final class TransactionRequest {
  private final String id;
  private final String idempotencyKey;
  private final List<Object> items;
  private final Map<String, Object> others;

  private TransactionRequest(
      String id, String idempotencyKey, List<Object> items, Map<String, Object> others) {
    this.id = id;
    this.idempotencyKey = idempotencyKey;
    this.items = items;
    this.others = others;
  }

  /**
   * Creates a request with your own transaction id, so that you can find it again after a crash.
   *
   * @param id 1 to 64 letters, digits, dots, dashes or underscores
   */
  public static TransactionRequest named(String id) {
    return new TransactionRequest(id, "", List.of(), Map.of());
  }

  /**
   * Creates a request whose id the cluster generates. Resending it returns the same transaction.
   */
  public static TransactionRequest unnamed() {
    return new TransactionRequest("", UUID.randomUUID().toString(), List.of(), Map.of());
  }

  /** Adds numbers that are assigned at commit, so an uncommitted transaction leaves no gap. */
  public TransactionRequest numbers(String namespace, int count) {
    return with(Map.of("namespace", namespace, "count", (long) count));
  }

  /** Adds numbers that are assigned immediately, so that you can print them before the commit. */
  public TransactionRequest numbersAtOnce(String namespace, int count) {
    return with(Map.of("namespace", namespace, "count", (long) count, "number_at", "reserve"));
  }

  private TransactionRequest with(Map<String, Object> item) {
    List<Object> more = new ArrayList<>(items);
    more.add(item);
    return new TransactionRequest(id, idempotencyKey, more, others);
  }

  /** Sets an informational note, such as the document's name. It does not affect the numbers. */
  public TransactionRequest ref(String document) {
    return with("ref", document);
  }

  /** Sets how long the transaction may stay open, in whole seconds. The default is 15 minutes. */
  public TransactionRequest timeToLive(Duration timeToLive) {
    return with("ttl", timeToLive.toSeconds() + "s");
  }

  private TransactionRequest with(String name, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(others);
    more.put(name, value);
    return new TransactionRequest(id, idempotencyKey, items, more);
  }

  ClientRequest call() {
    Map<String, Object> body = new LinkedHashMap<>(others);
    body.put("reserve", items);
    return id.isEmpty()
        ? ClientRequest.post(Transaction.PATH, body).withIdempotencyKey(idempotencyKey)
        : new ClientRequest("PUT", Transaction.path(id, ""), Json.write(body), "");
  }
}
