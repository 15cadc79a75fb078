package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.inline;
import static io.tidemark.encoding.Codec.tuple;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.KEY_ID;
import static io.tidemark.encoding.ValueEncoding.PATTERN;
import static io.tidemark.encoding.ValueEncoding.PROPOSAL;
import static io.tidemark.encoding.ValueEncoding.TENANT;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.AccessCommand.BootstrapAccess;
import io.tidemark.core.access.AccessCommand.ConfirmSecret;
import io.tidemark.core.access.AccessCommand.CreateKey;
import io.tidemark.core.access.AccessCommand.DeleteTenant;
import io.tidemark.core.access.AccessCommand.NoteKeyUse;
import io.tidemark.core.access.AccessCommand.PutTenant;
import io.tidemark.core.access.AccessCommand.ResetRootKey;
import io.tidemark.core.access.AccessCommand.RevokeKey;
import io.tidemark.core.access.AccessCommand.RotateKey;
import io.tidemark.core.access.AccessCommand.SetAccessMode;
import io.tidemark.core.access.AccessCommand.TakeQuota;
import io.tidemark.core.access.AccessCommand.UpdateKey;
import io.tidemark.core.access.AccessOutcome.AccessSet;
import io.tidemark.core.access.AccessOutcome.ApiKeyRevoked;
import io.tidemark.core.access.AccessOutcome.ApiKeyStored;
import io.tidemark.core.access.AccessOutcome.ApiKeyUpdated;
import io.tidemark.core.access.AccessOutcome.ApiKeyUseNoted;
import io.tidemark.core.access.AccessOutcome.QuotaTaken;
import io.tidemark.core.access.AccessOutcome.TenantDeleted;
import io.tidemark.core.access.AccessOutcome.TenantStored;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ApiKeyRecord.Lifetime;
import io.tidemark.core.access.ApiKeyRecord.Rate;
import io.tidemark.core.access.ApiKeyRecord.Secrets;
import io.tidemark.core.access.ApiKeyRecord.Terms;
import io.tidemark.core.access.KeyChange;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantLimits.Kept;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TenantRecord.Predecessor;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.List;

/** Encodes the commands, outcomes and records of access control. */
final class AccessEncoding {

  private static final Codec<SecretHash> SECRET = TEXT.map(SecretHash::new, SecretHash::hex);

  private static final Codec<Grant> GRANT =
      tuple(f ->
          new Grant(f.field(EnumEncoding.ROLE, Grant::role), f.list(PATTERN, Grant::namespaces)));

  static final Codec<Grants> GRANTS = GRANT.list().map(Grants::new, Grants::list);

  private static final Codec<TenantLimits> LIMITS =
      array(f ->
          new TenantLimits(
              f.number(TenantLimits::idsPerSecond),
              f.number(TenantLimits::idsPerDay),
              f.number(TenantLimits::namespaces)));

  private static final Codec<Kept> KEPT_LIMITS =
      array(f ->
          new Kept(f.flag(Kept::idsPerSecond), f.flag(Kept::idsPerDay), f.flag(Kept::namespaces)));

  private static final Codec<AccessRecord> ACCESS_RECORD =
      versioned(f ->
          new AccessRecord(
              f.field(EnumEncoding.ACCESS, AccessRecord::mode),
              f.number(AccessRecord::generation),
              f.list(KEY_ID, AccessRecord::roots)));

  private static final Codec<Terms> TERMS =
      inline(f ->
          new Terms(
              f.text(Terms::description),
              f.field(GRANTS, Terms::grants),
              f.list(TEXT, Terms::networks),
              f.number(Terms::idsPerSecond)));

  private static final Codec<KeyChange> KEY_CHANGE =
      inline(f ->
          new KeyChange(
              f.nullable(TEXT, KeyChange::description),
              f.nullable(GRANTS, KeyChange::grants),
              f.nullable(TEXT.list(), KeyChange::networks),
              f.nullable(Codec.NUMBER, KeyChange::idsPerSecond),
              f.nullable(Codec.NUMBER, KeyChange::lifeMillis)));

  private static final Codec<Secrets> SECRETS =
      inline(f ->
          new Secrets(
              f.field(SECRET, Secrets::current),
              f.nullable(SECRET, Secrets::former),
              f.number(Secrets::formerEndMillis)));

  private static final Codec<Lifetime> LIFETIME =
      inline(f ->
          new Lifetime(
              f.number(Lifetime::createdMillis),
              f.text(Lifetime::createdBy),
              f.number(Lifetime::endMillis)));

  private static final Codec<Rate> RATE =
      tuple(f -> new Rate(f.field(KEY_ID, Rate::key), f.number(Rate::idsPerSecond)));

  private static final Codec<ApiKeyRecord> KEY_RECORD =
      versioned(f ->
          new ApiKeyRecord(
              f.field(KEY_ID, ApiKeyRecord::id),
              f.field(TENANT, ApiKeyRecord::tenant),
              f.field(TERMS, ApiKeyRecord::terms),
              f.field(SECRETS, ApiKeyRecord::secrets),
              f.field(LIFETIME, ApiKeyRecord::lifetime),
              f.number(ApiKeyRecord::usedMillis),
              f.field(PROPOSAL, ApiKeyRecord::lastChange),
              f.optional(RATE.list(), ApiKeyRecord::makersRates, List.of()),
              f.optional(Codec.FLAG, ApiKeyRecord::unconfirmed, false)));

  private static final Codec<Predecessor> PREDECESSOR =
      array(f ->
          new Predecessor(f.number(Predecessor::nextEvent), f.number(Predecessor::generation)));

  static final Codec<TenantRecord> TENANT_RECORD =
      versioned(f ->
          new TenantRecord(
              f.field(TENANT, TenantRecord::name),
              f.field(LIMITS, TenantRecord::limits),
              f.number(TenantRecord::keys),
              f.number(TenantRecord::createdMillis),
              f.number(TenantRecord::day),
              f.number(TenantRecord::taken),
              f.optional(Codec.FLAG, TenantRecord::suspended, false),
              f.optional(PREDECESSOR, TenantRecord::predecessor, Predecessor.NONE)));

  static final TableEncoding<OneRow, AccessRecord> ACCESS =
      new TableEncoding<>(AccessRecord.TABLE, RowKeys.ONE_ROW, ACCESS_RECORD);

  static final TableEncoding<AccessKeyId, ApiKeyRecord> KEYS =
      new TableEncoding<>(ApiKeyRecord.TABLE, RowKeys.KEY_ID, KEY_RECORD);

  static final TableEncoding<TenantId, TenantRecord> TENANTS =
      new TableEncoding<>(TenantRecord.TABLE, RowKeys.TENANT, TENANT_RECORD);

  private AccessEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "create_key",
        CreateKey.class,
        f ->
            new CreateKey(
                f.field(KEY_ID, CreateKey::id),
                f.field(SECRET, CreateKey::secret),
                f.text(CreateKey::description),
                f.field(GRANTS, CreateKey::grants),
                f.list(TEXT, CreateKey::networks),
                f.number(CreateKey::idsPerSecond),
                f.number(CreateKey::lifeMillis)));
    union.add(
        "rotate_key",
        RotateKey.class,
        f ->
            new RotateKey(
                f.field(KEY_ID, RotateKey::id),
                f.field(SECRET, RotateKey::secret),
                f.number(RotateKey::overlapMillis),
                f.ifPresent(SECRET, RotateKey::presented)));
    union.add(
        "confirm_secret",
        ConfirmSecret.class,
        f ->
            new ConfirmSecret(
                f.field(KEY_ID, ConfirmSecret::id), f.field(SECRET, ConfirmSecret::secret)));
    union.add(
        "update_key",
        UpdateKey.class,
        f ->
            new UpdateKey(
                f.field(KEY_ID, UpdateKey::id),
                f.field(KEY_CHANGE, UpdateKey::change),
                f.field(CommandEncoding.PRECONDITION, UpdateKey::precondition)));
    union.add("revoke_key", RevokeKey.class, f -> new RevokeKey(f.field(KEY_ID, RevokeKey::id)));
    union.add(
        "access",
        SetAccessMode.class,
        f -> new SetAccessMode(f.field(EnumEncoding.ACCESS, SetAccessMode::mode)));
    union.add(
        "reset_root",
        ResetRootKey.class,
        f ->
            new ResetRootKey(
                f.field(KEY_ID, ResetRootKey::id), f.field(SECRET, ResetRootKey::secret)));
    union.add(
        "found_access",
        BootstrapAccess.class,
        f ->
            new BootstrapAccess(
                f.field(KEY_ID, BootstrapAccess::id), f.field(SECRET, BootstrapAccess::secret)));
    union.add("key_use", NoteKeyUse.class, f -> new NoteKeyUse(f.list(KEY_ID, NoteKeyUse::ids)));
    union.add(
        "allowance",
        TakeQuota.class,
        f -> new TakeQuota(f.number(TakeQuota::countMin), f.number(TakeQuota::countWanted)));
    union.add(
        "tenant",
        PutTenant.class,
        f ->
            new PutTenant(
                f.field(TENANT, PutTenant::tenant),
                f.field(LIMITS, PutTenant::limits),
                f.optional(KEPT_LIMITS, PutTenant::kept, Kept.NONE),
                f.optional(
                    CommandEncoding.PRECONDITION, PutTenant::precondition, Precondition.none())));
    union.add(
        "delete_tenant",
        DeleteTenant.class,
        f ->
            new DeleteTenant(
                f.field(TENANT, DeleteTenant::tenant),
                f.optional(
                    CommandEncoding.PRECONDITION,
                    DeleteTenant::precondition,
                    Precondition.none())));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "key", ApiKeyStored.class, f -> new ApiKeyStored(f.field(KEY_RECORD, ApiKeyStored::key)));
    union.add(
        "key_updated",
        ApiKeyUpdated.class,
        f ->
            new ApiKeyUpdated(
                f.field(KEY_RECORD, ApiKeyUpdated::key), f.number(ApiKeyUpdated::followers)));
    union.add(
        "key_revoked",
        ApiKeyRevoked.class,
        f -> new ApiKeyRevoked(f.field(KEY_ID, ApiKeyRevoked::id)));
    union.add(
        "access", AccessSet.class, f -> new AccessSet(f.field(ACCESS_RECORD, AccessSet::access)));
    union.add("key_use", ApiKeyUseNoted.class, _ -> new ApiKeyUseNoted());
    union.add(
        "allowance",
        QuotaTaken.class,
        f -> new QuotaTaken(f.number(QuotaTaken::day), f.number(QuotaTaken::count)));
    union.add(
        "tenant",
        TenantStored.class,
        f ->
            new TenantStored(
                f.field(TENANT_RECORD, TenantStored::tenant), f.flag(TenantStored::created)));
    union.add(
        "tenant_deleted",
        TenantDeleted.class,
        f -> new TenantDeleted(f.field(TENANT, TenantDeleted::tenant)));
  }
}
