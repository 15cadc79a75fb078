package io.tidemark.tools.ship;

import io.tidemark.http.json.ApiJson;
import tools.jackson.databind.JsonNode;

/**
 * A node's notice that a page doesn't directly follow the cursor.
 *
 * @param lost whether the cursor is older than the retained events; otherwise it is a fork
 * @param common the last event that both sides of a fork share; empty if unknown
 * @param lineage the original cluster, if this one was restored and knows no common event
 */
record Gap(boolean lost, String common, String lineage) {

  static Gap of(String line) {
    JsonNode notice = ApiJson.MAPPER.readTree(line);
    boolean lost = notice.has("lost");
    JsonNode fields = notice.path(lost ? "lost" : "forked");
    return new Gap(lost, fields.path("common").asString(), fields.path("lineage").asString());
  }
}
