package io.tidemark.http.api.namespace;

import io.tidemark.node.namespace.mark.HoldService;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request that ends a hold.
 *
 * @param after the last IDs that were handed out, booked or not, at most one per line. Other lines
 *     continue after their highest restored or imported ID
 * @param nothingElseIssued states that no line has handed out an ID after the given, imported or
 *     restored ones. Without it, a gapless sequence needs a last ID or an import for each series in
 *     each open period
 * @param dryRun whether to only check the request
 */
public record ResumeRequest(
    @Size(max = HoldService.RESUME_IDS_MAX) @Nullable List<String> after,
    @Nullable Boolean nothingElseIssued,
    @Nullable Boolean dryRun) {}
