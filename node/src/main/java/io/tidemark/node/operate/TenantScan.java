package io.tidemark.node.operate;

import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.operate.TenantReport.KeyExpiry;
import io.tidemark.node.operate.TenantReport.Quota;
import io.tidemark.node.operate.TenantReport.QuotaUse;
import io.tidemark.node.service.request.JobThread;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One pass over the tenants and API keys, in many short reads. Runs on the {@link JobThread}. */
final class TenantScan {

  private static final int ROWS_PER_READ = 1_000;
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** A key that is created for a day or so is meant to expire. */
  private static final long TEMPORARY_KEY_MILLIS_MAX = TimeUnit.HOURS.toMillis(25);

  private final StateReader state;
  private final JobThread scans;
  private final long nowMillis;
  private final List<QuotaUse> quotas = new ArrayList<>();
  private final Map<TenantId, Long> keyEnds = new TreeMap<>();

  private TenantScan(StateReader state, JobThread scans) {
    this.state = state;
    this.scans = scans;
    this.nowMillis = state.read(view -> view.cluster().replicatedTimeMillis());
  }

  /** Returns the report, which is incomplete if the node is stopping. */
  static TenantReport run(StateReader state, JobThread scans) {
    return scans.isClosed() ? TenantReport.EMPTY : new TenantScan(state, scans).report();
  }

  private TenantReport report() {
    List<TenantRecord> tenants = new ArrayList<>();
    scan(TenantRecord.TABLE, null, tenants::add);
    tenants.forEach(this::addQuotas);
    scan(
        ApiKeyRecord.TABLE,
        null,
        key -> {
          addKey(key);
          return true;
        });
    return new TenantReport(
        quotas.stream().sorted(Comparator.comparingDouble(QuotaUse::share).reversed()).toList(),
        keyEnds.entrySet().stream()
            .map(end -> new KeyExpiry(end.getKey(), Instant.ofEpochMilli(end.getValue())))
            .sorted(Comparator.comparing(KeyExpiry::end))
            .toList());
  }

  private void addQuotas(TenantRecord tenant) {
    TenantId name = tenant.name();
    TenantLimits limits = tenant.limits();
    if (limits.idsPerDay() > 0) {
      long taken = tenant.day() >= nowMillis / DAY_MILLIS ? tenant.taken() : 0;
      quotas.add(new QuotaUse(name, Quota.IDS_PER_DAY, taken, limits.idsPerDay()));
    }
    if (limits.namespaces() > 0) {
      long count =
          scan(
              NamespaceRecord.TABLE,
              NamespaceKey.first(name),
              row -> row.key().tenant().equals(name));
      quotas.add(new QuotaUse(name, Quota.NAMESPACES, count, limits.namespaces()));
    }
  }

  private void addKey(ApiKeyRecord key) {
    long end = key.lifetime().endMillis();
    if (end > nowMillis && end - key.lifetime().createdMillis() > TEMPORARY_KEY_MILLIS_MAX) {
      keyEnds.merge(key.tenant(), end, Math::min);
    }
  }

  /**
   * Visits rows until the visitor rejects one, and returns how many it accepted.
   *
   * @param first null for the table's first key
   */
  private <K extends Comparable<? super K>, V> long scan(
      TableId<K, V> table, @Nullable K first, Predicate<V> visitor) {
    long accepted = 0;
    K next = first;
    while (!scans.isClosed()) {
      K from = next;
      List<K> keys = state.read(view -> scanPart(view.table(table), from, visitor));
      accepted += Math.min(keys.size(), ROWS_PER_READ);
      if (keys.size() <= ROWS_PER_READ) {
        break;
      }
      next = keys.getLast();
    }
    return accepted;
  }

  /** Returns the keys of the accepted rows. A full part ends with the next part's first key. */
  private static <K extends Comparable<? super K>, V> List<K> scanPart(
      ReadableTable<K, V> table, @Nullable K from, Predicate<V> visitor) {
    List<K> keys = new ArrayList<>();
    BiPredicate<K, V> visit =
        (key, row) -> {
          if (keys.size() == ROWS_PER_READ) {
            keys.add(key);
            return false;
          }
          return visitor.test(row) && keys.add(key);
        };
    if (from == null) {
      table.scanAll(visit);
    } else {
      table.scan(from, visit);
    }
    return keys;
  }
}
