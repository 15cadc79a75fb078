package io.tidemark.http.api.namespace;

import io.tidemark.http.api.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a restore has put a namespace on hold, and one page of its lines.
 *
 * @param name the namespace
 * @param held whether the namespace refuses to issue IDs until it is resumed
 * @param refsHeld whether it issues plain IDs, but refuses new refs, idempotency keys and
 *     transactions
 * @param lines what resuming will assume; empty if the namespace is not held
 * @param nextPageToken null on the last page
 */
public record HoldPage(
    String name,
    boolean held,
    boolean refsHeld,
    List<LineEnd> lines,
    @Nullable String nextPageToken)
    implements Page<LineEnd> {

  @Override
  public List<LineEnd> items() {
    return lines;
  }
}
