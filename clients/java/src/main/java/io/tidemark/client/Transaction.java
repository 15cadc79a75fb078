package io.tidemark.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The status of a transaction. */
public final class Transaction {
  static final String PATH = "/v1/transactions";

  private final String id;
  private final String attempt;
  private final State state;
  private final String ref;
  private final String reason;
  private final Optional<Instant> expiresAt;
  private final List<Numbers> numbers;
  private final List<Item> items;

  /** The state of a transaction. An open transaction ends exactly once. */
  public enum State {
    OPEN,
    COMMITTED,
    VOIDED,
    EXPIRED,
    /** Committed, but its document was voided afterwards. */
    CANCELLED,
    /**
     * Was open in a restored backup, so a person must resolve it. Also used for states added by
     * later versions.
     */
    UNKNOWN
  }

  /**
   * The transaction's numbers in one namespace.
   *
   * @param ids empty until the numbers are assigned
   */
  public record Numbers(String namespace, int count, List<String> ids) {
    public Numbers {
      ids = List.copyOf(ids);
    }
  }

  /**
   * One item of the request, with its series and date.
   *
   * @param date the document date, such as {@code 2026-11-30}
   * @param period the label of the IDs' period; empty if there is none, or until they are assigned
   */
  public record Item(
      Numbers numbers, Optional<String> series, Optional<String> date, Optional<String> period) {}

  private Transaction(JsonObject json) throws MalformedResponseException {
    this.id = json.requiredText("id");
    this.attempt = json.text("attempt");
    this.state = stateOf(json.requiredText("state"));
    this.ref = json.text("ref");
    this.reason = json.text("reason");
    this.expiresAt = json.time("expires_at");
    List<Item> reserved = new ArrayList<>();
    for (JsonObject item : json.objects("reserved")) {
      reserved.add(
          new Item(
              new Numbers(
                  item.requiredText("namespace"), (int) item.number("count"), item.texts("ids")),
              item.optionalText("series"),
              item.optionalText("date"),
              item.optionalText("period")));
    }
    this.items = List.copyOf(reserved);
    this.numbers = reserved.stream().map(Item::numbers).toList();
  }

  static Transaction read(JsonObject json) throws MalformedResponseException {
    return new Transaction(json);
  }

  static State stateOf(String word) {
    return Arrays.stream(State.values())
        .filter(state -> state.name().toLowerCase(Locale.ROOT).equals(word))
        .findFirst()
        .orElse(State.UNKNOWN);
  }

  /** Returns the path of a transaction, or of an action on it. */
  static String path(String id, String action) {
    return PATH + "/" + ClientRequest.segment(id) + action;
  }

  public String id() {
    return id;
  }

  /**
   * Identifies this opening: it changes if the transaction expires and is opened again. Empty if
   * the transaction was never opened, or the node is too old to report it.
   */
  public String attempt() {
    return attempt;
  }

  public State state() {
    return state;
  }

  /** Returns the document's ref; empty if none was given. */
  public String ref() {
    return ref;
  }

  /** Returns why it was voided or cancelled; empty if no reason was given. */
  public String reason() {
    return reason;
  }

  /** Returns when it expires unless it is committed or voided first. */
  public Optional<Instant> expiresAt() {
    return expiresAt;
  }

  /** Returns the reserved items. */
  public List<Numbers> numbers() {
    return numbers;
  }

  /** Like {@link #numbers()}, with the series, date and period of each item. */
  public List<Item> items() {
    return items;
  }

  /** Returns its numbers in a namespace; empty until they are assigned. */
  public List<String> ids(String namespace) {
    return numbers.stream()
        .filter(item -> item.namespace().equals(namespace))
        .flatMap(item -> item.ids().stream())
        .toList();
  }

  @Override
  public String toString() {
    return "%s %s %s".formatted(id, state, numbers);
  }
}
