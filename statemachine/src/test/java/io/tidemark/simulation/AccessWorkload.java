package io.tidemark.simulation;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.access.SecretHash;
import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates access commands. It keeps creating and revoking a few keys, so a command is often in
 * flight when its key is revoked.
 */
final class AccessWorkload {

  private static final int KEYS = 6;
  private static final TenantId ACME = new TenantId("acme");
  private static final Command PUT_ACME =
      new AccessCommand.PutTenant(ACME, new TenantLimits(0, 10, 2));
  private static final List<Grants> GRANTS =
      List.of(
          Grants.ROOT,
          new Grants(List.of(new Grant(Role.ADMIN))),
          new Grants(List.of(new Grant(Role.ISSUER))));

  private final Chance chance;

  AccessWorkload(Chance chance) {
    this.chance = chance;
  }

  void operate(IssuingProcess process) {
    Replica replica = process.member().replica();
    if (replica == null) {
      return;
    }
    List<AccessKeyId> roots = AccessRecord.of(replica.store()).roots();
    if (roots.isEmpty() || chance.percent(4)) {
      reset(process);
      return;
    }
    Principal by = Principal.of(chance.percent(80) ? chance.oneOf(roots) : anyKey());
    int commands = chance.between(1, 3);
    for (int i = 0; i < commands; i++) {
      change(process, by, replica);
    }
  }

  private void reset(IssuingProcess process) {
    process
        .proposer()
        .proposeAs(
            Principal.ofDisk(process.member().name().value()),
            TenantId.DEFAULT,
            new AccessCommand.ResetRootKey(newKey(), secret()));
  }

  private void change(IssuingProcess process, Principal by, Replica replica) {
    TenantId tenant = chance.percent(70) ? TenantId.DEFAULT : ACME;
    TenantRecord acme = TenantRecord.of(replica.store(), ACME);
    Command command =
        switch (chance.between(0, 19)) {
          case 0, 1, 2, 3 ->
              new AccessCommand.CreateKey(
                  anyKey(), secret(), "", chance.oneOf(GRANTS), List.of(), 0, life());
          case 4 -> new AccessCommand.RotateKey(anyKey(), secret(), chance.between(0L, 5_000L));
          case 5, 6, 7 -> new AccessCommand.RevokeKey(storedKey(replica));
          case 8 -> new AccessCommand.SetAccessMode(chance.oneOf(List.of(AccessMode.values())));
          case 9, 15 -> PUT_ACME;
          case 16 ->
              acme == null ? PUT_ACME : new TenantCommand.SetSuspended(ACME, !acme.suspended());
          case 10 -> new AccessCommand.DeleteTenant(tenant.equals(ACME) ? TenantId.DEFAULT : ACME);
          case 11, 17, 18 -> new AccessCommand.TakeQuota(chance.between(1L, 8L), 8);
          case 13 -> new TokenCommand.DeleteTokenIssuer(new TokenIssuerName("nobody"));
          case 12 -> new AccessCommand.NoteKeyUse(List.of(anyKey(), anyKey()));
          default -> namespace();
        };
    // A command in a tenant that doesn't exist is rejected, even one that would create it.
    boolean inDefault = command.equals(PUT_ACME) || command instanceof AccessCommand.DeleteTenant;
    process.proposer().proposeAs(by, inDefault ? TenantId.DEFAULT : tenant, command);
  }

  private Command namespace() {
    NamespaceName name = new NamespaceName("tenants-" + chance.between(0, 3));
    return chance.percent(40)
        ? new NamespaceCommand.DeleteNamespace(name, Precondition.none())
        : TestCommands.putNamespace(
            name, NamespaceRule.of(SequenceRule.DEFAULT), Precondition.none());
  }

  private long life() {
    return chance.percent(70) ? 0 : chance.between(1L, 6_000L);
  }

  private SecretHash secret() {
    return SecretHash.of("secret " + chance.anyLong());
  }

  private AccessKeyId storedKey(Replica replica) {
    List<AccessKeyId> stored = new ArrayList<>();
    replica.store().table(ApiKeyRecord.TABLE).scanAll((id, key) -> stored.add(id));
    return stored.isEmpty() ? anyKey() : chance.oneOf(stored);
  }

  private AccessKeyId anyKey() {
    return new AccessKeyId("key%013d".formatted(chance.between(1, KEYS)));
  }

  /** Key ids are random in production, so they are never reused. */
  private AccessKeyId newKey() {
    return new AccessKeyId("r%015d".formatted(chance.between(0L, 999_999_999_999_999L)));
  }
}
