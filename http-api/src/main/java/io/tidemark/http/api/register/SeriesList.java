package io.tidemark.http.api.register;

import jakarta.validation.constraints.NotNull;
import java.util.List;

/**
 * The unprinted series to read or delete.
 *
 * @param series 1 to 1,000 names
 */
public record SeriesList(
    @NotNull(message = "is required: an array of names") List<String> series) {}
