package io.tidemark.client;

import java.time.Duration;
import java.time.LocalDate;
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

  /**
   * The IDs to reserve in one namespace, which can be of any kind. Immutable.
   *
   * <pre>{@code Item.of("invoices").series("berlin").date(day)}</pre>
   */
  public static final class Item {
    private final Map<String, Object> fields;

    private Item(Map<String, Object> fields) {
      this.fields = fields;
    }

    /** Requests one ID, which is assigned at commit. */
    public static Item of(String namespace) {
      return new Item(Map.of("namespace", namespace));
    }

    /** Sets the number of IDs: up to 1,000 of a sequence, or 100 of another kind. */
    public Item count(int count) {
      return with("count", (long) count);
    }

    /** Assigns the IDs immediately, so that you can print them before the commit. */
    public Item atOnce() {
      return with("number_at", "reserve");
    }

    /** Sets the document date, which selects the period and which the template can print. */
    public Item date(LocalDate date) {
      return with("date", date.toString());
    }

    /** Sets the series that the template prints as {@code {series}}. */
    public Item series(String series) {
      return with("series", series);
    }

    /** Names the document of the same namespace that this one corrects, as a credit note does. */
    public Item corrects(String id) {
      return with("corrects", Arguments.notNull("the corrected ID", id));
    }

    /** Names the document of another namespace that this one corrects. */
    public Item corrects(String namespace, String id) {
      return corrects(id).with("corrects_namespace", namespace);
    }

    private Item with(String name, Object value) {
      Map<String, Object> more = new LinkedHashMap<>(fields);
      more.put(name, value);
      return new Item(more);
    }
  }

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
   * @throws IllegalArgumentException if it is empty; use {@link #unnamed()} if you have none
   */
  public static TransactionRequest named(String id) {
    return new TransactionRequest(
        Arguments.notEmpty("the transaction's id", id), "", List.of(), Map.of());
  }

  /**
   * Creates a request whose id the cluster generates. Resending it returns the same transaction, so
   * create one for each document.
   */
  public static TransactionRequest unnamed() {
    return new TransactionRequest("", UUID.randomUUID().toString(), List.of(), Map.of());
  }

  /** Adds numbers that are assigned at commit, so an uncommitted transaction leaves no gap. */
  public TransactionRequest numbers(String namespace, int count) {
    return item(Item.of(namespace).count(count));
  }

  /** Adds numbers that are assigned immediately, so that you can print them before the commit. */
  public TransactionRequest numbersAtOnce(String namespace, int count) {
    return item(Item.of(namespace).count(count).atOnce());
  }

  /** Adds IDs with further options, such as a date or series. */
  public TransactionRequest item(Item item) {
    List<Object> more = new ArrayList<>(items);
    more.add(item.fields);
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
    if (!id.isEmpty()) {
      return new ClientRequest("PUT", Transaction.path(id, ""), Json.write(body), "");
    }
    return ClientRequest.post(Transaction.PATH, body).withIdempotencyKey(idempotencyKey);
  }
}
