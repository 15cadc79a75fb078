package io.tidemark.tools.ship;

import io.tidemark.http.json.ApiJson;
import tools.jackson.databind.JsonNode;

/**
 * An event being shipped.
 *
 * @param time RFC 3339 in UTC
 * @param line the JSON line exactly as the node sent it
 */
public record ShippedEvent(String id, String time, JsonNode fields, String line) {

  /** The prefix of every event line. */
  public static final String BEGIN = "{\"id\":";

  private static final int DAY_LENGTH = "2026-12-22".length();

  /** Parses an event line. */
  public static ShippedEvent of(String line) {
    JsonNode fields = ApiJson.MAPPER.readTree(line);
    return new ShippedEvent(
        fields.path("id").asString(), fields.path("time").asString(), fields, line);
  }

  /** Returns the event's date in UTC. */
  String day() {
    return time.substring(0, DAY_LENGTH);
  }

  /** Returns a field as text, or an empty string if it is missing. */
  public String text(String field) {
    return fields.path(field).asString("");
  }
}
