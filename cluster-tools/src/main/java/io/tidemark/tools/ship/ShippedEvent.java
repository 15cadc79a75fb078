package io.tidemark.tools.ship;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

/**
 * An event on its way.
 *
 * @param time RFC 3339 in UTC
 * @param line as the node told it
 */
public record ShippedEvent(String id, String time, JsonNode fields, String line) {

  /** How the line of every event begins. */
  public static final String BEGIN = "{\"id\":";

  private static final JsonMapper MAPPER = new JsonMapper();
  private static final int DAY_LENGTH = "2026-12-22".length();

  /** Reads the line of an event. */
  public static ShippedEvent of(String line) throws JsonProcessingException {
    JsonNode fields = MAPPER.readTree(line);
    return new ShippedEvent(fields.path("id").asText(), fields.path("time").asText(), fields, line);
  }

  /** The day in UTC. */
  String day() {
    return time.substring(0, DAY_LENGTH);
  }

  /** A field; empty if it is missing. */
  public String text(String field) {
    return fields.path(field).asText("");
  }
}
