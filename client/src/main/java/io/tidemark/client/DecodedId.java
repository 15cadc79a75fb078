package io.tidemark.client;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an ID tells.
 *
 * @param id as it was asked about
 * @param readings one, unless it could be an ID of several kinds
 */
public record DecodedId(String id, List<Reading> readings) {

  public DecodedId {
    readings = List.copyOf(readings);
  }

  /**
   * One way to read it.
   *
   * @param fields all that was told, named as in {@code docs/reference/http-api.md}; objects are
   *     maps
   */
  public record Reading(Map<String, Object> fields) {

    public Reading {
      fields = Collections.unmodifiableMap(fields);
    }

    /** A field that is a text. */
    public Optional<String> text(String name) {
      return fields.get(name) instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** Such as {@code uuid7} or {@code sequence}. */
    public String kind() {
      return text("kind").orElse("");
    }

    /** When it was stamped or, for a number, reserved. */
    public Optional<Instant> time() {
      try {
        return text("time").or(() -> text("reserved_at")).map(Instant::parse);
      } catch (DateTimeException e) {
        return Optional.empty();
      }
    }

    /** The document that has it. */
    public Optional<String> ref() {
      return text("ref");
    }
  }

  static DecodedId read(JsonObject told) throws MalformedAnswerException {
    List<Reading> readings = new ArrayList<>();
    if (told.flag("ambiguous")) {
      for (JsonObject candidate : told.objects("candidates")) {
        readings.add(new Reading(candidate.fields()));
      }
    } else {
      readings.add(new Reading(told.fields()));
    }
    return new DecodedId(told.requiredText("id"), readings);
  }
}
