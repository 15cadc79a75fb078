package io.tidemark.node.issuer.feed;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.encoding.RecordEncoding;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import io.tidemark.node.access.StoredAccess;
import io.tidemark.node.cluster.exchange.IssuerPoll;
import io.tidemark.node.cluster.exchange.IssuerPoll.Row;
import io.tidemark.node.issue.IssuingRules;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the response to an issuer's poll from this member's state. */
final class IssuerUpdates {
  private final boolean beginsClosed;
  private final long holdMillisMax;

  /**
   * @param beginsClosed see {@link StoredAccess}
   */
  IssuerUpdates(boolean beginsClosed, long holdMillisMax) {
    this.beginsClosed = beginsClosed;
    this.holdMillisMax = holdMillisMax;
  }

  /**
   * @param view at or after the position
   * @param changes all that the issuer lacks up to the position, and possibly later ones
   * @param access null if the issuer needs no access settings, or has requested all
   */
  IssuerPoll.Update of(
      View view,
      LogPosition position,
      ChangeFeed.Changes changes,
      ChangeFeed.@Nullable AccessChanges access,
      IssuerPoll.Request request) {
    TableEncoding<NamespaceKey, NamespaceRecord> namespaces =
        Schema.CURRENT.encodingOf(NamespaceRecord.TABLE);
    return new IssuerPoll.Update(
        position.term(),
        position.index(),
        changes.gap(),
        RecordEncoding.encode(view.cluster()),
        holdMillisMax,
        rules(view, changes.namespaces().stream()),
        rules(
            view,
            request.namespaces().stream().limit(IssuerPoll.MISSING_MAX).map(namespaces::decodeKey)),
        rows(view, ApiKeyRecord.TABLE, request.keys().stream().distinct().map(AccessKeyId::new)),
        request.withAccess() || access != null ? access(view, access) : null);
  }

  private static List<Row> rules(View view, Stream<NamespaceKey> keys) {
    return keys.map(
            key -> Row.of(NamespaceRecord.TABLE, key, IssuingRules.find(view, key).orElse(null)))
        .toList();
  }

  private IssuerPoll.Access access(View view, ChangeFeed.@Nullable AccessChanges changes) {
    return new IssuerPoll.Access(
        List.of(Row.of(AccessRecord.TABLE, OneRow.KEY, StoredAccess.of(view, beginsClosed))),
        changes == null
            ? all(view, TenantRecord.TABLE)
            : rows(view, TenantRecord.TABLE, changes.tenants().stream()),
        all(view, SigningKeyRecord.TABLE),
        all(view, TokenIssuerRecord.TABLE),
        changes == null ? null : rows(view, ApiKeyRecord.TABLE, changes.keys().stream()),
        DeletedTenant.exists(view));
  }

  private static <K extends Comparable<? super K>, V> List<Row> all(
      View view, TableId<K, V> table) {
    List<Row> rows = new ArrayList<>();
    view.table(table).scanAll((key, value) -> rows.add(Row.of(table, key, value)));
    return rows;
  }

  private static <K extends Comparable<? super K>, V> List<Row> rows(
      View view, TableId<K, V> table, Stream<K> keys) {
    return keys.map(key -> Row.of(table, key, view.table(table).get(key))).toList();
  }
}
