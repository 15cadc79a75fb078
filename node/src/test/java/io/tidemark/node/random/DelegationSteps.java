package io.tidemark.node.random;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.KeyChange;
import io.tidemark.core.access.Restrictions;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Issued;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.access.quota.Quotas;
import io.tidemark.node.config.Network;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Steps in which a restricted key creates, changes and rotates others. No key has more than its
 * maker.
 */
final class DelegationSteps {

  private static final List<List<String>> NETWORKS =
      List.of(
          List.of(),
          List.of(),
          List.of("10.0.0.0/8"),
          List.of("10.1.0.0/16"),
          List.of("10.1.2.3", "192.168.0.0/16"));

  /** Addresses that tell those networks apart. */
  private static final List<InetAddress> ADDRESSES =
      Stream.of("10.1.2.3", "10.1.0.1", "10.2.0.1", "192.168.0.1", "172.16.0.1")
          .map(InetAddress::ofLiteral)
          .toList();

  private record Wanted(Role role, List<String> networks, long idsPerSecond, long minutes) {

    static Wanted of(Dice dice, Role role) {
      return new Wanted(role, dice.pick(NETWORKS), dice.pick(0, 0, 5, 9), dice.pick(0, 0, 5, 90));
    }

    ApiKeyRecord update(Client client, RequestContext context, AccessKeyId id, boolean onlyRate) {
      KeyChange change =
          onlyRate
              ? new KeyChange(null, null, null, idsPerSecond, null)
              : new KeyChange(
                  null,
                  new Grants(List.of(new Grant(role))),
                  networks,
                  idsPerSecond,
                  minutes * 60_000);
      return client.node().access.updateKey(context, id, change, Precondition.none()).record();
    }

    Issued create(Client client, RequestContext context) {
      Grants grants = new Grants(List.of(new Grant(role)));
      Optional<Duration> life = Optional.of(Duration.ofMinutes(minutes)).filter(_ -> minutes > 0);
      return client
          .node()
          .access
          .createKey(context, "", grants, networks, idsPerSecond, life, null);
    }
  }

  private DelegationSteps() {}

  /** Creates a key, which creates another, which creates a third. The first then rotates any. */
  static Step delegate(Dice dice) {
    TenantId tenant = dice.tenant();
    Wanted first = Wanted.of(dice, dice.pick(Role.ADMIN, Role.ADMIN, Role.ROOT));
    Wanted second =
        Wanted.of(
            dice, dice.pick(Role.ADMIN, Role.ADMIN, Role.ISSUER, Role.ROOT, Role.CONFIG_WRITER));
    Wanted third = Wanted.of(dice, Role.ISSUER);
    Wanted changed = Wanted.of(dice, dice.pick(Role.ADMIN, Role.ISSUER, Role.CONFIG_READER));
    int choice = dice.below(100);
    return client ->
        client
            .send(tenant, "create key " + first, context -> first.create(client, context))
            .ifPresent(issued -> {
              ApiKeyRecord maker = issued.record();
              if (choice % 2 == 0) {
                rotateItself(issued, client, choice % 4 == 0 ? "once" : null);
              }
              sendAs(maker, client, "create key " + second, by -> second.create(client, by))
                  .ifPresent(child -> {
                    sendAs(child, client, "create key " + third, by -> third.create(client, by))
                        .ifPresent(grandchild -> requireNoMore(client, grandchild, maker));
                    update(client, maker, child, changed, choice % 3 == 0);
                  });
              rotateAs(current(client, maker), client, choice);
            });
  }

  /** The maker changes its key, and is then changed itself. Neither leaves that key with more. */
  private static void update(
      Client client, ApiKeyRecord maker, ApiKeyRecord child, Wanted wanted, boolean onlyRate) {
    RequestContext byMaker =
        client.context(maker.tenant(), Principal.of(maker.id()), maker.terms().grants());
    client
        .send(
            maker.tenant(),
            "with that key, change its key to " + wanted,
            _ -> wanted.update(client, byMaker, child.id(), onlyRate))
        .ifPresent(key -> requireNoMore(client, key, maker));
    client
        .send(
            maker.tenant(),
            "change the first key to " + wanted,
            by -> wanted.update(client, by, maker.id(), onlyRate))
        .filter(_ -> !isUnrestrictedRoot(current(client, child)))
        .ifPresent(key -> requireNoMore(client, current(client, child), key));
  }

  /** Such a key doesn't follow its maker. */
  private static boolean isUnrestrictedRoot(ApiKeyRecord key) {
    return key.terms().grants().isRoot() && Restrictions.of(key).equals(Restrictions.NONE);
  }

  private static ApiKeyRecord current(Client client, ApiKeyRecord key) {
    return client
        .cluster()
        .log()
        .read(view -> Backups.rows(view, ApiKeyRecord.TABLE))
        .getOrDefault(key.id(), key);
  }

  /** Rotates a key with its own secret, which must fail once the new one has been used. */
  private static void rotateItself(Issued old, Client client, @Nullable String idempotencyKey) {
    ApiKeyRecord key = old.record();
    RequestContext named =
        client.context(key.tenant(), Principal.of(key.id()), key.terms().grants());
    RequestContext stale = named.by(named.caller().presenting(old.key(), false));
    Supplier<Optional<Issued>> rotation =
        () ->
            client.send(
                key.tenant(),
                "rotate that key with its first secret",
                _ ->
                    client.node().access.rotateKey(stale, key.id(), Duration.ZERO, idempotencyKey));
    Issued next = rotation.get().filter(issued -> issued.record().unconfirmed()).orElse(null);
    if (next == null) {
      return;
    }
    client.propose(new AccessCommand.ConfirmSecret(key.id(), next.key().hash()));
    ApiKeyRecord used =
        client.cluster().log().read(view -> Backups.rows(view, ApiKeyRecord.TABLE)).get(key.id());
    if (used != null
        && !used.unconfirmed()
        && rotation.get().filter(again -> !again.replayed()).isPresent()) {
      throw new Violation("an old secret takes no key back", used.toString());
    }
  }

  private static void rotateAs(ApiKeyRecord maker, Client client, int choice) {
    List<AccessKeyId> ids =
        List.copyOf(
            client.cluster().log().read(view -> Backups.rows(view, ApiKeyRecord.TABLE)).keySet());
    if (!ids.isEmpty()) {
      AccessKeyId id = ids.get(choice % ids.size());
      sendAs(
          maker,
          client,
          "rotate key " + id,
          by -> client.node().access.rotateKey(by, id, Duration.ofDays(1), null));
    }
  }

  private static Optional<ApiKeyRecord> sendAs(
      ApiKeyRecord maker, Client client, String text, Function<RequestContext, Issued> request) {
    RequestContext context =
        client.context(maker.tenant(), Principal.of(maker.id()), maker.terms().grants());
    Optional<ApiKeyRecord> obtained =
        client
            .send(maker.tenant(), "with that key, " + text, _ -> request.apply(context))
            .map(Issued::record);
    obtained.ifPresent(key -> requireNoMore(client, key, maker));
    return obtained;
  }

  private static void requireNoMore(Client client, ApiKeyRecord key, ApiKeyRecord maker) {
    int level = client.cluster().log().read(view -> view.cluster().featureLevel());
    if (hasMore(key, maker) || (level >= FeatureLevel.SHARED_RATES && addsRate(key, maker))) {
      throw new Violation("no key has more than its maker", key + " from " + maker);
    }
  }

  /** Returns whether the key still gets an ID after its maker has used up its own rate. */
  private static boolean addsRate(ApiKeyRecord key, ApiKeyRecord maker) {
    if (maker.terms().idsPerSecond() == 0) {
      return false;
    }
    Quotas quotas = new Quotas(_ -> (_, _) -> new DailyQuota.Share(0, 0), () -> 0, () -> 0);
    quotas.of(maker, TenantRecord.BEGINNING).take(1_000).orThrow();
    return quotas.of(key, TenantRecord.BEGINNING).take(1) instanceof Result.Success;
  }

  private static boolean hasMore(ApiKeyRecord key, ApiKeyRecord maker) {
    return !maker.terms().grants().cover(key.terms().grants())
        || orMost(key.terms().idsPerSecond()) > orMost(maker.terms().idsPerSecond())
        || orMost(key.lifetime().endMillis()) > orMost(maker.lifetime().endMillis())
        || ADDRESSES.stream().anyMatch(from -> isValid(key, from) && !isValid(maker, from));
  }

  private static long orMost(long limit) {
    return limit == 0 ? Long.MAX_VALUE : limit;
  }

  private static boolean isValid(ApiKeyRecord key, InetAddress from) {
    List<String> networks = key.terms().networks();
    return networks.isEmpty()
        || networks.stream().anyMatch(text -> Network.parse(text).orElseThrow().contains(from));
  }
}
