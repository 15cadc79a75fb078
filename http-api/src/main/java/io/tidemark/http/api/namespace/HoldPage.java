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
 * Whether a restore has put a namespace on hold, and one page of its lines.
 *
 * @param name the namespace
 * @param held whether the namespace refuses to issue IDs until it is resumed
 * @param lines what resuming will assume; empty if the namespace is not held
 * @param nextPageToken null on the last page
 */
public record HoldPage(String name, boolean held, List<LineEnd> lines, @Nullable String nextPageToken)
    implements Page<LineEnd> {

  @Override
  public List<LineEnd> items() {
    return lines;
  }
}
