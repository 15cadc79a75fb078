package io.tidemark.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
  private final Optional<String> reason;
  private final Optional<String> corrects;
  private final Optional<String> correctsNamespace;
  private final List<String> correctedBy;
  private final List<String> cancelledCorrections;
  private final List<State> correctionStates;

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
    this.reason = json.optionalText("reason");
    this.corrects = json.optionalText("corrects");
    this.correctsNamespace = json.optionalText("corrects_namespace");
    this.correctedBy = List.copyOf(json.texts("corrected_by"));
    List<String> cancelled = new ArrayList<>();
    List<State> states = new ArrayList<>();
    for (JsonObject correction : json.objects("corrections")) {
      states.add(State.of(correction.text("state")));
      if (states.getLast() == State.CANCELLED) {
        cancelled.add(correction.requiredText("id"));
      }
    }
    this.cancelledCorrections = List.copyOf(cancelled);
    this.correctionStates = List.copyOf(states);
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

  /**
   * Returns the document date, such as {@code 2026-11-30}; by default, the day of issue. It is
   * empty if the document was imported without one.
   */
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

  /** Returns why the document was cancelled. */
  public Optional<String> reason() {
    return reason;
  }

  /** Returns the ID of the document that this one corrects. */
  public Optional<String> corrects() {
    return corrects;
  }

  /** Returns the namespace of the corrected document, if that is another one. */
  public Optional<String> correctsNamespace() {
    return correctsNamespace;
  }

  /** Returns the IDs of the documents that correct this one, such as its credit notes. */
  public List<String> correctedBy() {
    return correctedBy;
  }

  /** Returns those of {@link #correctedBy} that were cancelled. */
  public List<String> cancelledCorrections() {
    return cancelledCorrections;
  }

  /**
   * Returns whether the correction at this index of {@link #correctedBy} was cancelled. Its ID
   * doesn't tell, because two namespaces can have the same one.
   */
  boolean isCorrectionCancelled(int index) {
    return index < correctionStates.size() && correctionStates.get(index) == State.CANCELLED;
  }

  @Override
  public String toString() {
    return id + " " + state;
  }
}
