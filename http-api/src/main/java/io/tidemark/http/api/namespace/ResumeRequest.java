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
 * The request that ends a hold.
 *
 * @param after the last IDs that were handed out, booked or not, at most one per line. Other lines
 *     continue after their highest restored or imported ID
 * @param dryRun whether to only check the request
 */
public record ResumeRequest(
    @Size(max = Marks.RESUME_IDS_MAX) @Nullable List<String> after, @Nullable Boolean dryRun) {}
