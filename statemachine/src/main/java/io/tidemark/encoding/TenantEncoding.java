package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.TENANT;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.TableId;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.tenant.PurgeRules;
import io.tidemark.core.tenant.TenantCommand.BeginPurge;
import io.tidemark.core.tenant.TenantCommand.Keys;
import io.tidemark.core.tenant.TenantCommand.PurgeRows;
import io.tidemark.core.tenant.TenantCommand.SetSuspended;
import io.tidemark.core.tenant.TenantCommand.Undelete;
import io.tidemark.core.tenant.TenantOutcome.PurgeProgress;
import io.tidemark.core.value.TenantId;
import java.util.Base64;

/** Encodes the states, the purge and the usage of tenants. */
final class TenantEncoding {

  private static final Codec<DeletedTenant> DELETED_RECORD =
      versioned(f ->
          new DeletedTenant(
              f.field(AccessEncoding.TENANT_RECORD, DeletedTenant::last),
              f.number(DeletedTenant::deletedMillis),
              f.flag(DeletedTenant::permanent),
              f.number(DeletedTenant::purgedRows)));

  /** The table's name, and a list of its encoded keys in Base64. */
  private static final Codec<Keys<?>> KEYS =
      new Codec<>(TenantEncoding::writeKeys, in -> readKeys(in, tableNamed(in.text())));

  static final TableEncoding<TenantId, DeletedTenant> DELETED =
      new TableEncoding<>(DeletedTenant.TABLE, RowKeys.TENANT, DELETED_RECORD);

  static final TableEncoding<TenantId, String> PURGES =
      new TableEncoding<>(PurgeRules.QUEUE, RowKeys.TENANT, versioned(f -> f.text(table -> table)));

  static final TableEncoding<DailyUsage.Key, DailyUsage> USAGE =
      new TableEncoding<>(
          DailyUsage.TABLE,
          RowKeys.USAGE,
          versioned(f ->
              new DailyUsage(
                  f.number(DailyUsage::day),
                  f.number(DailyUsage::documents),
                  f.number(DailyUsage::imported),
                  f.number(DailyUsage::transactions))));

  private TenantEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "tenant_suspend",
        SetSuspended.class,
        f ->
            new SetSuspended(
                f.field(TENANT, SetSuspended::tenant), f.flag(SetSuspended::suspended)));
    union.add(
        "tenant_undelete", Undelete.class, f -> new Undelete(f.field(TENANT, Undelete::tenant)));
    union.add(
        "purge_begin", BeginPurge.class, f -> new BeginPurge(f.field(TENANT, BeginPurge::tenant)));
    union.add(
        "purge_rows",
        PurgeRows.class,
        f ->
            new PurgeRows(
                f.field(TENANT, PurgeRows::tenant),
                f.field(KEYS, PurgeRows::keys),
                f.flag(PurgeRows::last)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "purge",
        PurgeProgress.class,
        f ->
            new PurgeProgress(
                f.field(DELETED_RECORD, PurgeProgress::tenant), f.flag(PurgeProgress::finished)));
  }

  private static <K extends Comparable<? super K>> void writeKeys(CborWriter out, Keys<K> keys) {
    out.text(keys.table().name()).list(keys.list(), keyOf(keys.table()));
  }

  private static <K extends Comparable<? super K>> Keys<K> readKeys(
      CborReader in, TableId<K, ?> table) {
    return new Keys<>(table, in.list(keyOf(table).reader()));
  }

  private static <K extends Comparable<? super K>> Codec<K> keyOf(TableId<K, ?> table) {
    TableEncoding<K, ?> encoding = Schema.CURRENT.encodingOf(table);
    return Codec.TEXT.map(
        text -> encoding.decodeKey(Base64.getDecoder().decode(text)),
        key -> Base64.getEncoder().encodeToString(encoding.encodeKey(key)));
  }

  private static TableId<?, ?> tableNamed(String name) {
    return Schema.CURRENT.tables().stream()
        .filter(table -> table.id().name().equals(name))
        .findFirst()
        .orElseThrow(() -> UnsupportedVersionException.ofWord("table", name))
        .id();
  }
}
