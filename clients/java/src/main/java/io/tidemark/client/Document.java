package io.tidemark.client;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** An ID with its recorded owner and state. */
public final class Document {
  private final String id;
  private final State state;
  private final Optional<String> ref;
  private final Optional<String> transaction;
  private final Optional<String> series;
  private final Optional<String> period;
  private final Optional<String> date;
  private final Optional<Instant> issuedAt;
  private final Optional<String> by;

  /** The state of a document. */
  public enum State {
    ISSUED,
    /** The document keeps its ID, which is never issued again. */
    CANCELLED,
    /** A state that a later version of Tidemark added. */
    UNKNOWN;

    /** Parses a state. Responses omit it, or old nodes don't know it, for issued documents. */
    static State of(String word) {
      return switch (word) {
        case "", "issued" -> ISSUED;
        case "cancelled" -> CANCELLED;
        default -> UNKNOWN;
      };
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private Document(JsonObject json) throws MalformedResponseException {
    this.id = json.requiredText("id");
    this.state = State.of(json.text("state"));
    this.ref = json.optionalText("ref");
    this.transaction = json.optionalText("transaction");
    this.series = json.optionalText("series");
    this.period = json.optionalText("period");
    this.date = json.optionalText("date");
    Optional<Instant> issued = json.time("issued_at");
    this.issuedAt = issued.isPresent() ? issued : json.time("bound_at");
    this.by = json.optionalText("by");
  }

  static Document read(JsonObject json) throws MalformedResponseException {
    return new Document(json);
  }

  public String id() {
    return id;
  }

  public State state() {
    return state;
  }

  /** Returns the ref that the ID is bound to. */
  public Optional<String> ref() {
    return ref;
  }

  /** Returns the id of the transaction that assigned the ID. */
  public Optional<String> transaction() {
    return transaction;
  }

  public Optional<String> series() {
    return series;
  }

  /** Returns the period's label, such as {@code 2026}; empty if the sequence never resets. */
  public Optional<String> period() {
    return period;
  }

  /** Returns the document date, such as {@code 2026-11-30}; by default, the day of issue. */
  public Optional<String> date() {
    return date;
  }

  /** Returns when the ID was issued or imported. */
  public Optional<Instant> issuedAt() {
    return issuedAt;
  }

  /** Returns the principal that requested the ID. */
  public Optional<String> by() {
    return by;
  }

  @Override
  public String toString() {
    return id + " " + state;
  }
}
