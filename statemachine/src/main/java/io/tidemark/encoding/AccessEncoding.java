package io.tidemark.encoding;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyId;
import io.tidemark.access.NamePattern;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.KeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.TenantId;

/** Encodes the commands, outcomes and records of access control. */
final class AccessEncoding {

  static final TableEncoding<OneRow, AccessRecord> ACCESS =
      new TableEncoding<>(
          AccessRecord.TABLE,
          (out, key) -> out.cluster(),
          in -> {
            in.cluster();
            return OneRow.KEY;
          },
          AccessEncoding::writeAccess,
          AccessEncoding::readAccess);

  static final TableEncoding<KeyId, KeyRecord> KEYS =
      new TableEncoding<>(
          KeyRecord.TABLE,
          (out, key) -> out.cluster().text(key.value()),
          in -> new KeyId(in.cluster().text()),
          AccessEncoding::writeKey,
          AccessEncoding::readKey);

  static final TableEncoding<TenantId, TenantRecord> TENANTS =
      new TableEncoding<>(
          TenantRecord.TABLE,
          (out, key) -> out.text(key.value()),
          in -> new TenantId(in.text()),
          AccessEncoding::writeTenant,
          AccessEncoding::readTenant);

  private static final int KEY_VERSION = 1;
  private static final int TENANT_VERSION = 1;
  private static final int ACCESS_VERSION = 1;

  private AccessEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, AccessCommand command) {
    switch (command) {
      case AccessCommand.CreateKey c ->
          out.array(8)
              .text("create_key")
              .text(c.id().value())
              .text(c.secret().hex())
              .text(c.description())
              .item(c.grants(), AccessEncoding::writeGrants)
              .list(c.networks(), CborWriter::text)
              .number(c.idsPerSecond())
              .number(c.lifeMillis());
      case AccessCommand.RotateKey c ->
          out.array(4)
              .text("rotate_key")
              .text(c.id().value())
              .text(c.secret().hex())
              .number(c.overlapMillis());
      case AccessCommand.RevokeKey c -> out.array(2).text("revoke_key").text(c.id().value());
      case AccessCommand.SetAccessMode c ->
          out.array(2).text("access").item(c.mode(), EnumEncoding.ACCESS::write);
      case AccessCommand.ResetRootKey c ->
          out.array(3).text("reset_root").text(c.id().value()).text(c.secret().hex());
      case AccessCommand.BootstrapAccess c ->
          out.array(3).text("found_access").text(c.id().value()).text(c.secret().hex());
      case AccessCommand.NoteKeyUse c ->
          out.array(2).text("key_use").list(c.ids(), AccessEncoding::writeKeyId);
      case AccessCommand.TakeQuota c ->
          out.array(3).text("allowance").number(c.countMin()).number(c.countWanted());
      case AccessCommand.PutTenant c ->
          out.array(3)
              .text("tenant")
              .text(c.tenant().value())
              .item(c.limits(), AccessEncoding::writeLimits);
      case AccessCommand.DeleteTenant c ->
          out.array(2).text("delete_tenant").text(c.tenant().value());
      case TokenCommand c -> TokenEncoding.writeCommand(out, c);
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    return switch (type) {
      case "create_key" ->
          new AccessCommand.CreateKey(
              readKeyId(in),
              readSecret(in),
              in.text(),
              readGrants(in),
              in.list(CborReader::text),
              in.number(),
              in.number());
      case "rotate_key" -> new AccessCommand.RotateKey(readKeyId(in), readSecret(in), in.number());
      case "revoke_key" -> new AccessCommand.RevokeKey(readKeyId(in));
      case "access" -> new AccessCommand.SetAccessMode(EnumEncoding.ACCESS.read(in));
      case "reset_root" -> new AccessCommand.ResetRootKey(readKeyId(in), readSecret(in));
      case "found_access" -> new AccessCommand.BootstrapAccess(readKeyId(in), readSecret(in));
      case "key_use" -> new AccessCommand.NoteKeyUse(in.list(AccessEncoding::readKeyId));
      case "allowance" -> new AccessCommand.TakeQuota(in.number(), in.number());
      case "tenant" -> new AccessCommand.PutTenant(new TenantId(in.text()), readLimits(in));
      case "delete_tenant" -> new AccessCommand.DeleteTenant(new TenantId(in.text()));
      default -> TokenEncoding.readCommand(type, in);
    };
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, AccessOutcome outcome) {
    switch (outcome) {
      case AccessOutcome.KeyStored o ->
          out.array(2).text("key").item(o.key(), AccessEncoding::writeKey);
      case AccessOutcome.KeyRevoked o -> out.array(2).text("key_revoked").text(o.id().value());
      case AccessOutcome.AccessSet o ->
          out.array(2).text("access").item(o.access(), AccessEncoding::writeAccess);
      case AccessOutcome.KeyUseNoted ignored -> out.array(1).text("key_use");
      case AccessOutcome.QuotaTaken o ->
          out.array(3).text("allowance").number(o.day()).number(o.count());
      case AccessOutcome.TenantStored o ->
          out.array(3)
              .text("tenant")
              .item(o.tenant(), AccessEncoding::writeTenant)
              .flag(o.created());
      case AccessOutcome.TenantDeleted o ->
          out.array(2).text("tenant_deleted").text(o.tenant().value());
      case TokenOutcome o -> TokenEncoding.writeOutcome(out, o);
    }
  }

  /** Reads the fields of an outcome of the given type. */
  static Outcome readOutcome(String type, CborReader in) {
    return switch (type) {
      case "key" -> new AccessOutcome.KeyStored(readKey(in));
      case "key_revoked" -> new AccessOutcome.KeyRevoked(readKeyId(in));
      case "access" -> new AccessOutcome.AccessSet(readAccess(in));
      case "key_use" -> new AccessOutcome.KeyUseNoted();
      case "allowance" -> new AccessOutcome.QuotaTaken(in.number(), in.number());
      case "tenant" -> new AccessOutcome.TenantStored(readTenant(in), in.flag());
      case "tenant_deleted" -> new AccessOutcome.TenantDeleted(new TenantId(in.text()));
      default -> TokenEncoding.readOutcome(type, in);
    };
  }

  static void writeKey(CborWriter out, KeyRecord key) {
    SecretHash former = key.former();
    out.array(16)
        .number(KEY_VERSION)
        .text(key.id().value())
        .text(key.tenant().value())
        .text(key.description())
        .item(key.grants(), AccessEncoding::writeGrants)
        .list(key.networks(), CborWriter::text)
        .number(key.idsPerSecond())
        .text(key.secret().hex());
    (former == null ? out.nullValue() : out.text(former.hex()))
        .number(key.formerEndMillis())
        .number(key.createdMillis())
        .text(key.createdBy())
        .number(key.endMillis())
        .number(key.usedMillis())
        .number(key.changeNonce())
        .number(key.changeIncarnation().value())
        .end();
  }

  static KeyRecord readKey(CborReader in) {
    in.open().version(KEY_VERSION);
    KeyRecord key =
        new KeyRecord(
            readKeyId(in),
            new TenantId(in.text()),
            in.text(),
            readGrants(in),
            in.list(CborReader::text),
            in.number(),
            readSecret(in),
            in.optional(AccessEncoding::readSecret),
            in.number(),
            in.number(),
            in.text(),
            in.number(),
            in.number(),
            in.number(),
            ValueEncoding.readIncarnation(in));
    in.close();
    return key;
  }

  static void writeTenant(CborWriter out, TenantRecord tenant) {
    out.array(7)
        .number(TENANT_VERSION)
        .text(tenant.name().value())
        .item(tenant.limits(), AccessEncoding::writeLimits)
        .number(tenant.keys())
        .number(tenant.createdMillis())
        .number(tenant.day())
        .number(tenant.taken())
        .end();
  }

  static TenantRecord readTenant(CborReader in) {
    in.open().version(TENANT_VERSION);
    TenantRecord tenant =
        new TenantRecord(
            new TenantId(in.text()),
            readLimits(in),
            in.number(),
            in.number(),
            in.number(),
            in.number());
    in.close();
    return tenant;
  }

  static void writeAccess(CborWriter out, AccessRecord access) {
    out.array(4)
        .number(ACCESS_VERSION)
        .item(access.mode(), EnumEncoding.ACCESS::write)
        .number(access.generation())
        .list(access.roots(), AccessEncoding::writeKeyId)
        .end();
  }

  static AccessRecord readAccess(CborReader in) {
    in.open().version(ACCESS_VERSION);
    AccessRecord access =
        new AccessRecord(
            EnumEncoding.ACCESS.read(in), in.number(), in.list(AccessEncoding::readKeyId));
    in.close();
    return access;
  }

  static void writeGrants(CborWriter out, Grants grants) {
    out.list(
        grants.list(),
        (item, grant) ->
            item.array(2)
                .item(grant.role(), EnumEncoding.ROLE::write)
                .list(grant.namespaces(), (text, pattern) -> text.text(pattern.text()))
                .end());
  }

  static Grants readGrants(CborReader in) {
    return new Grants(in.list(AccessEncoding::readGrant));
  }

  private static Grant readGrant(CborReader in) {
    in.open();
    Grant grant =
        new Grant(EnumEncoding.ROLE.read(in), in.list(pattern -> new NamePattern(pattern.text())));
    in.closeExactly();
    return grant;
  }

  private static void writeLimits(CborWriter out, TenantLimits limits) {
    out.array(3)
        .number(limits.idsPerSecond())
        .number(limits.idsPerDay())
        .number(limits.namespaces())
        .end();
  }

  private static TenantLimits readLimits(CborReader in) {
    in.open();
    TenantLimits limits = new TenantLimits(in.number(), in.number(), in.number());
    in.close();
    return limits;
  }

  private static void writeKeyId(CborWriter out, KeyId id) {
    out.text(id.value());
  }

  private static KeyId readKeyId(CborReader in) {
    return new KeyId(in.text());
  }

  private static SecretHash readSecret(CborReader in) {
    return new SecretHash(in.text());
  }
}
