package io.tidemark.core.document;

import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.RequestHash;

/**
 * Whose number a value is, by its key: the same as of a range that begins with it.
 *
 * @param document the hash in the document's {@link RefKey}
 */
public record RefOfValue(RequestHash document) {

  /** Where these records are stored. */
  public static final TableId<RangeKey, RefOfValue> TABLE =
      new TableId<>("refs_by_value", 23, FeatureLevel.ACCESS, 20_000_000);
}
