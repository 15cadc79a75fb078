package io.tidemark.http.api.namespace;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.http.api.Page;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.LongAsString;
import io.tidemark.http.json.Validated;
import io.tidemark.node.service.Marks;
import io.tidemark.template.Template;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A namespace that was resumed.
 *
 * @param name the namespace
 * @param held true only after a dry run
 * @param lines the lines of the IDs in the request
 */
public record Resumed(String name, boolean held, List<LineEnd> lines) {}
