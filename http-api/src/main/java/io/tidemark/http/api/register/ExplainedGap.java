package io.tidemark.http.api.register;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Skipped numbers that have a reason.
 *
 * @param name the namespace
 * @param first the first number, as the template prints it
 * @param last the last number, as the template prints it
 * @param reason the reason as given
 * @param warnings present if it has replaced another reason
 */
public record ExplainedGap(
    String name,
    String first,
    String last,
    String reason,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> warnings) {}
