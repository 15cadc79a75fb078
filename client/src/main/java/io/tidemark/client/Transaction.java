package io.tidemark.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How a transaction stands. */
public final class Transaction {
  static final String PATH = "/v1/transactions";

  private final String id;
  private final String attempt;
  private final State state;
  private final String ref;
  private final String reason;
  private final Optional<Instant> expiresAt;
  private final List<Numbers> numbers;

  /** A transaction ends once. */
  public enum State {
    OPEN,
    COMMITTED,
    VOIDED,
    EXPIRED,
    /** Committed, but its document is void now. */
    CANCELLED,
    /** Open in a backup that was restored: a person has to say. Or a state of later versions. */
    UNKNOWN
  }

  /**
   * What it has of one namespace.
   *
   * @param ids empty as long as the numbers are not given
   */
  public record Numbers(String namespace, int count, List<String> ids) {
    public Numbers {
      ids = List.copyOf(ids);
    }
  }

  private Transaction(JsonObject told) throws MalformedAnswerException {
    this.id = told.requiredText("id");
    this.attempt = told.text("attempt");
    this.state = state(told.requiredText("state"));
    this.ref = told.text("ref");
    this.reason = told.text("reason");
    this.expiresAt = told.time("expires_at");
    List<Numbers> reserved = new ArrayList<>();
    for (JsonObject item : told.objects("reserved")) {
      reserved.add(
          new Numbers(
              item.requiredText("namespace"), (int) item.number("count"), item.texts("ids")));
    }
    this.numbers = List.copyOf(reserved);
  }

  static Transaction read(JsonObject told) throws MalformedAnswerException {
    return new Transaction(told);
  }

  private static State state(String word) {
    return Arrays.stream(State.values())
        .filter(state -> state.name().toLowerCase(Locale.ROOT).equals(word))
        .findFirst()
        .orElse(State.UNKNOWN);
  }

  /** The path of a transaction, or of what is done to it. */
  static String path(String id, String action) {
    return PATH + "/" + Call.segment(id) + action;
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

  /** What its document is called; empty if nobody said. */
  public String ref() {
    return ref;
  }

  /** Why it was voided or cancelled; empty if nobody said. */
  public String reason() {
    return reason;
  }

  /** When it expires if nobody ends it. */
  public Optional<Instant> expiresAt() {
    return expiresAt;
  }

  /** What it reserves, item by item. */
  public List<Numbers> numbers() {
    return numbers;
  }

  /** Its numbers of a namespace; none as long as they are not given. */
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
