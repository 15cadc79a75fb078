package io.tidemark.store;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.encoding.Schema;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * One committed version of a {@link MemoryStore}'s content. Its maps are never modified.
 *
 * @param tables the rows of each table, in the schema's order
 */
record MemoryVersion(@Nullable ClusterRecord cluster, List<NavigableMap<?, ?>> tables) {

  static MemoryVersion empty(Schema schema) {
    return new MemoryVersion(
        null, Collections.nCopies(schema.stored().size(), Collections.emptyNavigableMap()));
  }
}
