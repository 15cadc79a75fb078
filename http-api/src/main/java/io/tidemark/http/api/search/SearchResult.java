package io.tidemark.http.api.search;

import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.api.event.Event;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The result of a search.
 *
 * @param query the text, without the blanks around it
 * @param complete false if a limit ended the search early, so that matches or events may be missing
 * @param matches what the text stands for, the best answer first
 * @param events the events of the matches with all their fields, newest first
 * @param names the names of the principals in the matches and events, as far as the caller may see
 *     them
 */
public record SearchResult(
    String query,
    boolean complete,
    List<SearchMatch> matches,
    @ArraySchema(schema = @Schema(implementation = Event.class)) List<JsonNode> events,
    @Nullable Map<String, String> names) {}
