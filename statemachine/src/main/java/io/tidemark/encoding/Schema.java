package io.tidemark.encoding;

import io.tidemark.core.state.TableId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The tables of the replicated state, in the order in which a snapshot stores them. */
public final class Schema {

  /** The tag of the cluster record in a snapshot; no table may use it. */
  public static final int CLUSTER_TAG = 6;

  /** The tables that this version knows. Append new tables; never reorder released ones. */
  public static final Schema CURRENT =
      new Schema(
          List.of(
              TableEncoding.NAMESPACES,
              TableEncoding.LINES,
              TableEncoding.RANGES,
              TableEncoding.INCARNATIONS,
              TableEncoding.WORKERS,
              AccessEncoding.ACCESS,
              AccessEncoding.KEYS,
              AccessEncoding.TENANTS,
              TokenEncoding.SIGNING_KEYS,
              IdempotencyEncoding.IDEMPOTENCY_BATCHES,
              IdempotencyEncoding.IDEMPOTENCY_COUNT,
              IdempotencyEncoding.REFS,
              IdempotencyEncoding.REFS_BY_VALUE,
              IdempotencyEncoding.AGE,
              TokenEncoding.ISSUERS,
              TransactionEncoding.TRANSACTIONS,
              TransactionEncoding.DEADLINES,
              TransactionEncoding.GAPS,
              TransactionEncoding.RESERVED_CAPACITY,
              TransactionEncoding.BY_VALUE,
              LeaseEncoding.LEASES,
              LeaseEncoding.ENDS,
              LeaseEncoding.POOLS,
              LeaseEncoding.NUMBERS,
              EventEncoding.HEAD,
              EventEncoding.EVENTS,
              EventEncoding.RESERVED,
              EventEncoding.PERSONS,
              CompensationEncoding.COMPENSATIONS,
              CompensationEncoding.TURNS,
              CompensationEncoding.DEAD,
              CompensationEncoding.DESTINATIONS,
              LimitEncoding.LIMITS,
              CompensationEncoding.SWEEP,
              RegisterEncoding.SERIES,
              RestoreEncoding.RESTORES,
              RegisterEncoding.RESUMES,
              RegisterEncoding.IN_ORDER,
              RegisterEncoding.BY_ID,
              RegisterEncoding.SERIALS,
              RegisterEncoding.SWEEPS,
              RegisterEncoding.SERIES_RESERVED_CAPACITY,
              RegisterEncoding.SWEPT,
              EncryptionEncoding.ENCRYPTION,
              IssuerEncoding.ISSUERS,
              IssuerEncoding.PACE,
              RegisterEncoding.UNUSED,
              RegisterEncoding.CORRECTIONS,
              ArchiveEncoding.ARCHIVE,
              TimeEncoding.STEP,
              RegisterEncoding.OPEN_DATES,
              TenantEncoding.DELETED,
              TenantEncoding.PURGES,
              TenantEncoding.USAGE,
              TokenEncoding.KEYS_BY_TENANT,
              LimitEncoding.SPELLINGS,
              SeriesEncoding.UNPRINTED,
              EventEncoding.LEADER));

  private static final int ABSENT = -1;

  private final List<TableEncoding<?, ?>> tables;
  private final List<TableEncoding<?, ?>> stored;
  private final int[] indexByTag = new int[TableId.TAG_MAX + 1];

  /**
   * @throws IllegalArgumentException if two tables share a name or tag
   */
  public Schema(List<TableEncoding<?, ?>> tables) {
    this.tables = List.copyOf(tables);
    this.stored = Stream.concat(tables.stream(), IdempotencyEncoding.INDEX.stream()).toList();
    Arrays.fill(indexByTag, ABSENT);
    Set<String> names = new HashSet<>(Set.of("meta"));
    for (int i = 0; i < stored.size(); i++) {
      TableId<?, ?> id = stored.get(i).id();
      if (!names.add(id.name()) || id.tag() == CLUSTER_TAG || indexByTag[id.tag()] != ABSENT) {
        throw new IllegalArgumentException(
            "the name or the tag %d of table %s is taken".formatted(id.tag(), id));
      }
      indexByTag[id.tag()] = i;
    }
  }

  /** Returns the tables of a logical snapshot. */
  public List<TableEncoding<?, ?>> tables() {
    return tables;
  }

  /** Returns the tables of a store: those of a snapshot, followed by the ones derived from them. */
  public List<TableEncoding<?, ?>> stored() {
    return stored;
  }

  /**
   * Returns the table's index in {@link #stored}.
   *
   * @throws IllegalArgumentException if the table is not in the schema
   */
  public int indexOf(TableId<?, ?> id) {
    int index = indexByTag[id.tag()];
    if (index == ABSENT || !stored.get(index).id().equals(id)) {
      throw new IllegalArgumentException("table %s is missing in the schema".formatted(id));
    }
    return index;
  }

  /** Returns the encoding of a table. */
  @SuppressWarnings("unchecked") // An encoding has the type arguments of its id.
  public <K extends Comparable<? super K>, V> TableEncoding<K, V> encodingOf(TableId<K, V> id) {
    return (TableEncoding<K, V>) stored.get(indexOf(id));
  }

  /** Returns whether any table has the tag. */
  public boolean knows(int tag) {
    return tag > 0 && indexByTag[tag] != ABSENT;
  }

  /** Returns the sum of the row limits of all tables that have their own limit. */
  public long ownRowsMax() {
    return tables.stream().mapToLong(table -> table.id().rowsMax()).sum();
  }
}
