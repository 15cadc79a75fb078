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
 * A line that continues after the last ID of another system.
 *
 * @param name the namespace
 * @param period the period of that ID
 * @param series the series of that ID, if each has its own counter
 * @param after that ID, as the template prints it
 * @param from the previous high-water mark
 * @param to the new high-water mark
 */
public record ContinuedLine(
    String name,
    @JsonInclude(NON_NULL) @Nullable String period,
    @JsonInclude(NON_NULL) @Nullable String series,
    @Nullable String after,
    @LongAsString long from,
    @LongAsString long to) {

  public static ContinuedLine of(String name, Marks.Moved moved) {
    Marks.LineEnd line = moved.line();
    return new ContinuedLine(name, line.period(), line.series(), line.lastId(), moved.from(), line.highWaterMark());
  }
}
