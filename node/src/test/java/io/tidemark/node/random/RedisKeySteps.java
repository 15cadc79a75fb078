package io.tidemark.node.random;

import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.service.IssueRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Steps that use the spellings of a Redis key, as the Redis port does. No other step names their
 * namespaces, so their rule stays the same. They are in the tenant that is never deleted.
 */
final class RedisKeySteps {
  private static final TenantId TENANT = TenantId.DEFAULT;
  private static final NamespaceRule COUNTER =
      NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
  private static final List<String> ENDINGS = List.of(":a", ":A", ".a");

  private final List<KeySpelling> spellings;

  /** Chooses a key, which may be too long for a second spelling. */
  RedisKeySteps(Dice dice) {
    String stem = dice.pick("k", "k", "l", "k".repeat(KeySpelling.STEM_LENGTH_MAX));
    spellings = ENDINGS.stream().map(ending -> new KeySpelling(stem + ending)).toList();
  }

  Step increment(Dice dice) {
    KeySpelling spelling = dice.pick(spellings);
    return client -> increment(client, spelling);
  }

  Step incrementAll() {
    return client -> spellings.forEach(spelling -> increment(client, spelling));
  }

  Step delete(Dice dice) {
    return atHome(dice.pick(spellings), RuleSteps::delete);
  }

  Step undelete(Dice dice) {
    return atHome(dice.pick(spellings), RuleSteps::undelete);
  }

  /** Puts the folded name over HTTP, which creates or revives it. */
  Step putFolded() {
    return client -> put(client, spellings.getFirst().folded());
  }

  static Step allowSecondSpellings() {
    var change = new LimitCommand.SetLimits(0, 0, 0, true);
    return client ->
        client.send(
            TENANT, "allow second spellings", context -> client.node().limits.set(context, change));
  }

  private static Step atHome(KeySpelling spelling, Function<NamespaceKey, Step> step) {
    return client -> {
      if (home(client, spelling) instanceof KeySpelling.Stored(NamespaceName name)) {
        step.apply(new NamespaceKey(TENANT, name)).run(client);
      }
    };
  }

  private static void increment(Client client, KeySpelling spelling) {
    switch (home(client, spelling)) {
      case KeySpelling.Vacant(NamespaceName name) -> {
        if (isCreatedByIncrement(client, spelling, name)) {
          createAndIssue(client, spelling, name);
        } else if (create(client, spelling, name)) {
          issue(client, spelling, name);
        }
      }
      case KeySpelling.Stored(NamespaceName name) -> {
        if (stored(client, name).filter(found -> !found.deleted()).isPresent()
            || put(client, name)) {
          issue(client, spelling, name);
        }
      }
      case KeySpelling.Refused(String detail) -> {
        client.note(detail);
        client.cluster().reached(Coverage.Milestone.SECOND_SPELLING_REFUSED);
      }
    }
  }

  private static KeySpelling.Home home(Client client, KeySpelling spelling) {
    return client
        .node()
        .redisKeys
        .home(client.context(TENANT), spelling.folded(), spelling, Consistency.LINEARIZABLE);
  }

  private static boolean isCreatedByIncrement(
      Client client, KeySpelling spelling, NamespaceName name) {
    return name.equals(spelling.folded())
        && client.node().redisKeys.peek(TENANT, name, spelling)
            instanceof RedisKeyService.Known.New;
  }

  private static void createAndIssue(Client client, KeySpelling spelling, NamespaceName name) {
    var put = RedisKeyService.creation(name, COUNTER, spelling.text());
    client
        .send(
            TENANT,
            "create %s by incrementing %s".formatted(name, spelling.text()),
            context -> client.node().issue(IssueRequest.creating(context, put, 1)).orThrow())
        .ifPresent(issued -> {
          client.cluster().spellings.createdBy(name, spelling.text());
          acknowledge(client, spelling, name, issued.ids().getFirst());
        });
  }

  private static boolean create(Client client, KeySpelling spelling, NamespaceName name) {
    boolean created =
        client
            .send(
                TENANT,
                "create %s for key %s".formatted(name, spelling.text()),
                context ->
                    client.node().redisKeys.createKey(context, name, COUNTER, spelling.text()))
            .isPresent();
    if (created) {
      client.cluster().spellings.createdBy(name, spelling.text());
      if (!name.equals(spelling.folded())) {
        client.cluster().reached(Coverage.Milestone.SECOND_SPELLING_CREATED);
      }
    }
    return created;
  }

  /** Creates or revives a namespace without giving a spelling, and returns whether it did. */
  private static boolean put(Client client, NamespaceName name) {
    var options = new NamespaceService.Options(false, false);
    Optional<NamespaceService.Change> change =
        client.send(
            TENANT,
            "put %s if absent".formatted(name),
            context ->
                client
                    .node()
                    .namespaces
                    .put(context, name, COUNTER, new Precondition.Absent(), false, options));
    // A spelling may have created it, and another client deleted it, while the put was under way.
    if (change.isPresent() && change.get().effects().before().isEmpty()) {
      client.cluster().spellings.createdForAll(name);
    }
    return change.isPresent();
  }

  private static void issue(Client client, KeySpelling spelling, NamespaceName name) {
    var source = new IssueRequest.Source.OfNamespace(name);
    client
        .send(
            TENANT,
            "increment %s in %s".formatted(spelling.text(), name),
            context -> client.node().issue(new IssueRequest(context, source, 1)).orThrow())
        .ifPresent(issued -> acknowledge(client, spelling, name, issued.ids().getFirst()));
  }

  private static void acknowledge(
      Client client, KeySpelling spelling, NamespaceName name, String id) {
    Cluster cluster = client.cluster();
    cluster.spellings.incremented(spelling.text(), name, Long.parseLong(id));
    cluster.ledger.acknowledge(
        stored(client, name).orElseThrow(), id, new Ledger.Owner("", "", spelling.text()), true);
  }

  private static Optional<NamespaceRecord> stored(Client client, NamespaceName name) {
    return client.cluster().namespace(new NamespaceKey(TENANT, name));
  }
}
