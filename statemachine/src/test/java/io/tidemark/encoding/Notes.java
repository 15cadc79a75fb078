package io.tidemark.encoding;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A test-only table, with the minimum that a new table needs. */
public final class Notes {

  public record RowKey(TenantId tenant, String title) implements Comparable<RowKey> {

    @Override
    public int compareTo(RowKey other) {
      return Comparator.comparing(RowKey::tenant).thenComparing(RowKey::title).compare(this, other);
    }
  }

  public record Note(String text, List<String> readers) {}

  public static final TableId<RowKey, Note> TABLE =
      new TableId<>("notes", 99, FeatureLevel.LATEST + 1, 1_000);

  private static final TableEncoding<RowKey, Note> ENCODING =
      new TableEncoding<>(
          TABLE,
          RowKeyCodec.concat(
              RowKey::new, RowKeys.TENANT.of(RowKey::tenant), RowKeys.ASCII.of(RowKey::title)),
          Codec.versioned(f -> new Note(f.text(Note::text), f.list(Codec.TEXT, Note::readers))));

  /** The current tables plus this one. */
  public static final Schema SCHEMA = schema();

  private Notes() {}

  private static Schema schema() {
    List<TableEncoding<?, ?>> tables = new ArrayList<>(Schema.CURRENT.tables());
    tables.add(ENCODING);
    return new Schema(tables);
  }
}
