package io.tidemark.http.api.namespace;

import org.jspecify.annotations.Nullable;

/**
 * The request that ends the holds of many namespaces.
 *
 * @param pattern {@code NAME} in the caller's tenant, or {@code TENANT/NAME}. Both parts may end in
 *     an asterisk. It also covers namespaces that are created later
 * @param skipBound whether to resume gapless sequences too, each with a permanent gap as large as
 *     the restore's bound
 * @param dryRun whether to only report what would happen
 */
public record ResumeMatchingRequest(
    String pattern, @Nullable Boolean skipBound, @Nullable Boolean dryRun) {}
