package io.tidemark.node.random;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.issue.lease.LeaseService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Steps that manage tenants, keys, limits and leases. */
final class AdminSteps {
  static final NamespaceName LEASE = new NamespaceName("lock");

  private static final Grants ISSUER = new Grants(List.of(new Grant(Role.ISSUER)));

  private AdminSteps() {}

  static Step putTenant(Dice dice) {
    TenantId tenant = dice.pick(dice.tenant(), Dice.OTHER_TENANT);
    TenantLimits limits = new TenantLimits(0, dice.pick(0, 5), dice.pick(0, 0, 1, 2));
    return client ->
        client.send(
            TenantId.DEFAULT,
            "put tenant %s %s".formatted(tenant, limits),
            context ->
                client
                    .node()
                    .tenants
                    .putTenant(
                        context, tenant, limits, TenantLimits.Kept.NONE, Precondition.none()));
  }

  static Step deleteTenant(TenantId tenant) {
    return client ->
        client.send(
            TenantId.DEFAULT,
            "delete tenant " + tenant,
            context -> client.node().tenants.deleteTenant(context, tenant, Precondition.none()));
  }

  static Step setLimits(Dice dice) {
    List<Long> limits = List.of(1L, 2L, 4L, 1_000L, 1_000L);
    LimitCommand.SetLimits change =
        new LimitCommand.SetLimits(dice.pick(limits), dice.pick(limits), dice.pick(limits));
    return client ->
        client.send(
            TenantId.DEFAULT,
            change.toString(),
            context -> client.node().limits.set(context, change));
  }

  static Step createKey(Dice dice) {
    TenantId tenant = dice.tenant();
    Grants grants = dice.pick(ISSUER, new Grants(List.of(new Grant(dice.pick(Role.values())))));
    Optional<Duration> life =
        dice.percent(30) ? Optional.of(Duration.ofMinutes(1)) : Optional.empty();
    boolean revokes = dice.percent(40);
    return client -> {
      AccessControlService access = client.node().access;
      client
          .send(
              tenant,
              "create key %s for %s".formatted(grants, life),
              context -> access.createKey(context, "", grants, List.of(), 0, life, null))
          .filter(_ -> revokes)
          .ifPresent(issued ->
              client.send(
                  tenant, "revoke it", context -> access.revokeKey(context, issued.key().id())));
    };
  }

  /** Rotates, revokes or uses any key. */
  static Step changeKey(Dice dice) {
    int choice = dice.below(100);
    int action = dice.below(3);
    return client -> {
      List<ApiKeyRecord> keys =
          List.copyOf(
              client.cluster().log().read(view -> Backups.rows(view, ApiKeyRecord.TABLE)).values());
      if (keys.isEmpty()) {
        return;
      }
      ApiKeyRecord key = keys.get(choice % keys.size());
      AccessControlService access = client.node().access;
      switch (action) {
        case 0 ->
            client.send(
                key.tenant(),
                "rotate key " + key.id(),
                context -> access.rotateKey(context, key.id(), Duration.ofMinutes(1), null));
        case 1 ->
            client.send(
                key.tenant(),
                "revoke key " + key.id(),
                context -> access.revokeKey(context, key.id()));
        default -> client.propose(new AccessCommand.NoteKeyUse(List.of(key.id())));
      }
    };
  }

  static Step setAccessMode(Dice dice) {
    AccessMode mode = dice.pick(AccessMode.values());
    return client ->
        client.send(
            TenantId.DEFAULT,
            "set access " + mode,
            context -> client.node().access.setMode(context, mode));
  }

  static Step resetRootKey() {
    return client -> {
      AccessControlService access = client.node().access;
      client.send(
          TenantId.DEFAULT,
          "reset the root key",
          context -> access.resetRootKey(context, read(access.proofFile())));
    };
  }

  static Step erasePerson(Dice dice) {
    TenantId tenant = dice.tenant();
    return client -> {
      String name =
          PersonRecord.nameOf(client.cluster().log().read(View::cluster), Client.PERSON.text());
      client.run(tenant, "erase " + name, context -> client.node().events.erase(context, name));
    };
  }

  static Step acquireLease(Dice dice) {
    TenantId tenant = dice.tenant();
    String holder = dice.pick("a", "b");
    boolean releases = dice.percent(40);
    return client -> {
      LeaseService leases = client.node().leases;
      client
          .send(
              tenant,
              "acquire the lease for " + holder,
              context -> leases.acquire(context, LEASE, holder, Duration.ofSeconds(30)))
          .filter(_ -> releases)
          .ifPresent(held ->
              client.send(
                  tenant,
                  "release the lease",
                  context -> leases.release(context, LEASE, held.token())));
    };
  }

  static Step claimWorkerNumber(Dice dice) {
    TenantId tenant = dice.tenant();
    String holder = dice.pick("a", "b", "c");
    int bits = dice.pick(1, 1, 2);
    WorkerRange workers = dice.percent(30) ? new WorkerRange(1, 1) : null;
    return client ->
        client.send(
            tenant,
            "claim a number of %d bits in %s for %s".formatted(bits, workers, holder),
            context ->
                client
                    .node()
                    .leases
                    .claimNumber(context, LEASE, holder, bits, Duration.ofSeconds(30), workers));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
