package io.tidemark.http.api.definition;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a PUT would do, as its dry run reports it.
 *
 * @param action what happens to the object
 * @param before its definition now, or when it was deleted; empty for a new one
 * @param after its definition after the change
 * @param etag send it as {@code If-Match} to make exactly this change. If it is null, send {@code
 *     If-None-Match: *}
 * @param irreversible what can't be undone
 * @param removedSafeguards what would no longer be held back
 * @param permitted whether the caller may also make the change
 */
public record ChangePlan(
    @Schema(oneOf = Action.class) String action,
    Map<String, Object> before,
    Map<String, Object> after,
    @Nullable String etag,
    List<String> irreversible,
    List<String> removedSafeguards,
    boolean permitted) {

  /** What a PUT does to an object. */
  public enum Action {
    CREATE,
    /** A deleted namespace returns, and continues after its last ID. */
    REVIVE,
    UPDATE,
    NONE
  }
}
