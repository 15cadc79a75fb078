package io.tidemark.core.encryption;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * The key that all members must encrypt with. It is absent in a cluster that is not encrypted.
 *
 * @param generation starts at 1, and increases with each rotation of either key
 */
public record EncryptionRecord(long generation, WrappedKey key) {
  /** Where the record is stored. */
  public static final TableId<OneRow, EncryptionRecord> TABLE =
      new TableId<>("encryption", 55, FeatureLevel.ENCRYPTION, 1);

  /** Returns the record, or null if the cluster is not encrypted. */
  public static @Nullable EncryptionRecord of(View view) {
    return view.table(TABLE).get(OneRow.KEY);
  }
}
