package io.tidemark.node.random;

import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Steps that request IDs, and cancel or erase their documents. */
final class IssueSteps {
  private IssueSteps() {}

  static Step plain(Dice dice) {
    return generate(dice, 1 + dice.below(3), null);
  }

  /** Requests IDs often enough for the node to reserve in advance. */
  static Step burst(Dice dice) {
    Step once = generate(dice, 1, null);
    return client -> {
      for (int i = 0; i < 7; i++) {
        once.run(client);
      }
    };
  }

  static Step byRef(Dice dice) {
    return generate(dice, 1, new Idempotency.ByRef(dice.ref()));
  }

  static Step byKey(Dice dice) {
    return generate(dice, dice.pick(1, 1, 2), new Idempotency.ByKey("k" + dice.below(6)));
  }

  /** Requests a document on a day that the node learns of only from the reply. */
  static Step onTheNextDay(Dice dice) {
    Step request = byRef(dice);
    return client -> {
      client.note("a day passes without an entry");
      client.cluster().clock.pass(Duration.ofDays(1).toMillis());
      request.run(client);
    };
  }

  static Step cancel(Dice dice) {
    return cancel(dice, dice.ref());
  }

  static Step cancel(Dice dice, String ref) {
    NamespaceKey key = dice.namespace();
    return client ->
        sendCancellation(
            client,
            key,
            "cancel %s ref=%s".formatted(key.name(), ref),
            context -> client.node().documents.cancel(context, key.name(), ref, "a mistake"));
  }

  static Step cancelById(Dice dice) {
    NamespaceKey key = dice.namespace();
    int choice = dice.below(1_000);
    return client -> {
      List<Ledger.Claim> claims = client.ledger().claims(key, Ledger.Status.ACKNOWLEDGED);
      if (!claims.isEmpty()) {
        String id = claims.get(choice % claims.size()).id();
        sendCancellation(
            client,
            key,
            "cancel %s id=%s".formatted(key.name(), id),
            context -> client.node().documents.cancelById(context, key.name(), id, ""));
      }
    };
  }

  private static void sendCancellation(
      Client client,
      NamespaceKey key,
      String text,
      Function<RequestContext, DocumentService.Document> request) {
    client
        .send(key.tenant(), text, request)
        .ifPresent(document -> client.ledger().cancellations().confirmed(key, document));
  }

  static Step erase(Dice dice) {
    NamespaceKey key = dice.namespace();
    String ref = dice.ref();
    return client ->
        client.run(
            key.tenant(),
            "erase %s ref=%s".formatted(key.name(), ref),
            context -> client.node().documents.erase(context, key.name(), ref));
  }

  private static Step generate(Dice dice, int count, @Nullable Idempotency idempotency) {
    NamespaceKey key = dice.namespace();
    Particulars particulars = Particulars.of(dice);
    boolean byPerson = !(idempotency instanceof Idempotency.ByKey) && dice.percent(30);
    Ledger.Owner owner =
        switch (idempotency) {
          case Idempotency.ByRef(String ref) -> new Ledger.Owner(ref, "", "ref");
          case Idempotency.ByKey(String name) -> new Ledger.Owner("", "", "key=" + name);
          case null -> new Ledger.Owner("", "", "count=" + count);
        };
    String asked = owner.ref().isEmpty() ? owner.request() : "ref=" + owner.ref();
    return client -> {
      Cluster cluster = client.cluster();
      long beforeMillis = cluster.replicatedMillis();
      Optional<SequenceRule> ruleBefore = cluster.liveSequence(key);
      client
          .send(
              key.tenant(),
              "generate %s %s%s".formatted(key.name(), asked, particulars.describe(cluster, key)),
              context -> {
                IssueRequest request =
                    new IssueRequest(
                        byPerson ? client.context(key.tenant(), Client.PERSON) : context,
                        new IssueRequest.Source.OfNamespace(key.name()),
                        count,
                        particulars.dateIn(cluster, key),
                        idempotency,
                        particulars.seriesIn(cluster, key),
                        particulars.correctsIn(cluster, key));
                try {
                  return client.node().issue(request).orThrow();
                } catch (ProblemException e) {
                  throw new ProblemException(
                      client.node().namespaceReads.explained(request, e.problem()));
                }
              })
          .ifPresent(issued -> {
            record(cluster, key, issued, owner, beforeMillis);
            if (!issued.replayed()
                && (idempotency instanceof Idempotency.ByRef || cluster.issuing(key).isGapless())) {
              cluster.tenants.bill(key.tenant(), issued.ids().size(), 0, 0);
            }
            if (!issued.replayed() && ruleBefore.equals(cluster.liveSequence(key))) {
              ruleBefore.ifPresent(
                  rule -> checkRestrictions(rule.numbering(), issued, particulars.series()));
              if (!particulars.dated() && !owner.ref().isEmpty()) {
                ruleBefore
                    .filter(SequenceRule::needsDate)
                    .ifPresent(rule -> checkDate(cluster, key, rule, owner.ref()));
              }
            }
          });
    };
  }

  private static void checkDate(Cluster cluster, NamespaceKey key, SequenceRule rule, String ref) {
    RefKey refKey = RefKey.of(cluster.issuing(key), ref);
    RefRecord stored =
        cluster
            .log()
            .read(view -> Optional.ofNullable(view.table(RefRecord.TABLE).get(refKey)))
            .orElseThrow();
    String today =
        PeriodCalendar.require(key.name(), rule).dateAt(stored.boundMillis(), null, rule);
    if (!stored.details().date().equals(today)) {
      throw new Violation("an undated ref gets the date of its entry", stored + " on " + today);
    }
  }

  private static void checkRestrictions(Numbering rule, IssuedIds issued, String series) {
    if (!rule.allows(series)
        || (rule.maxLength() > 0
            && issued.ids().stream().anyMatch(id -> id.length() > rule.maxLength()))) {
      throw new Violation(
          "a new ID has an allowed series and length", issued.ids() + " under " + rule);
    }
  }

  private static void record(
      Cluster cluster, NamespaceKey key, IssuedIds issued, Ledger.Owner owner, long sinceMillis) {
    NamespaceRecord namespace = cluster.issuing(key);
    for (String id : issued.ids()) {
      cluster.ledger.acknowledge(namespace, id, owner, !issued.replayed());
      if (!owner.ref().isEmpty()) {
        cluster.ledger.bind(
            new Ledger.Ref(key, owner.ref()), id, issued.replayed() ? 0 : sinceMillis);
      }
    }
  }
}
