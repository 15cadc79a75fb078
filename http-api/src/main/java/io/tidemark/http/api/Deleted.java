package io.tidemark.http.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response to a deletion.
 *
 * @param name the name of the deleted object
 * @param deleted true, or false for a series that did not exist
 * @param inForceOn members and issuers that have applied the change
 * @param stillHolding members and issuers that may still use the previous state
 * @param previous the rule of a namespace, which an undelete brings back
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Deleted(
    String name,
    boolean deleted,
    @Nullable List<String> inForceOn,
    @Nullable List<HoldingNode> stillHolding,
    @Nullable Map<String, Object> previous) {

  /** Returns the response for an object that nodes don't cache. */
  public static Deleted of(String name) {
    return new Deleted(name, true, null, null, null);
  }
}
