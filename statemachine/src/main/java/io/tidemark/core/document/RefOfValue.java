package io.tidemark.core.document;

import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.RequestHash;

/**
 * The reverse index from a number to its document. The key is the line and its last value.
 *
 * @param document the hash in the document's {@link RefKey}
 */
public record RefOfValue(RequestHash document) {

  /** Where these records are stored. */
  public static final TableId<RangeKey, RefOfValue> TABLE =
      new TableId<>("refs_by_value", 23, FeatureLevel.IDEMPOTENCY, 20_000_000);
}
