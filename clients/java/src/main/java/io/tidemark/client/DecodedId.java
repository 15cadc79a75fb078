package io.tidemark.client;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The information encoded in an ID.
 *
 * @param id the ID as it was submitted
 * @param readings the possible interpretations; more than one only if the ID matches several kinds
 */
public record DecodedId(String id, List<Reading> readings) {

  public DecodedId {
    readings = List.copyOf(readings);
  }

  /**
   * One interpretation of the ID.
   *
   * @param fields all fields of the response, named as in {@code docs/reference/decoding.md}; JSON
   *     objects are maps
   */
  public record Reading(Map<String, Object> fields) {

    public Reading {
      fields = Collections.unmodifiableMap(fields);
    }

    /** Returns a field if it is a string. */
    public Optional<String> text(String name) {
      return fields.get(name) instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** Returns the kind of ID, such as {@code uuid7} or {@code sequence}. */
    public String kind() {
      return text("kind").orElse("");
    }

    /** Returns the ID's timestamp or, for a sequence number, the time of its reservation. */
    public Optional<Instant> time() {
      try {
        return text("time").or(() -> text("reserved_at")).map(Instant::parse);
      } catch (DateTimeException e) {
        return Optional.empty();
      }
    }

    /** Returns the ref of the document that the ID is bound to. */
    public Optional<String> ref() {
      return text("ref");
    }

    /** Returns the namespace that the ID belongs to. */
    public Optional<String> namespace() {
      return text("namespace");
    }

    /** Returns the series that the ID belongs to. */
    public Optional<String> series() {
      return text("series");
    }

    /** Returns the principal that the ID was issued to. */
    public Optional<String> by() {
      return text("by");
    }

    /** Returns the state of the ID's document; empty if the ID doesn't belong to one. */
    public Optional<Document.State> documentState() {
      return text("state").map(Document.State::of).filter(state -> state != Document.State.UNKNOWN);
    }

    /** Returns the id of the transaction that assigned the ID, or whose own id it is. */
    public Optional<String> transaction() {
      return transactionField("id");
    }

    /** Returns the state of that transaction. */
    public Optional<Transaction.State> transactionState() {
      return transactionField("state").map(Transaction::stateOf);
    }

    private Optional<String> transactionField(String name) {
      return fields.get("transaction") instanceof Map<?, ?> transaction
              && transaction.get(name) instanceof String text
          ? Optional.of(text)
          : Optional.empty();
    }
  }

  static DecodedId read(JsonObject json) throws MalformedResponseException {
    List<Reading> readings = new ArrayList<>();
    if (json.flag("ambiguous")) {
      for (JsonObject candidate : json.objects("candidates")) {
        readings.add(new Reading(candidate.fields()));
      }
    } else {
      readings.add(new Reading(json.fields()));
    }
    return new DecodedId(json.requiredText("id"), readings);
  }
}
