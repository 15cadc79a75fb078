package io.tidemark.node.random;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Steps of transactions and their compensations. */
final class TransactionSteps {
  private static final NamespaceName DESTINATION = new NamespaceName("shop");

  /** Never called: {@link #callCompensation} only reports a call. */
  static final String URL = "https://shop.invalid/undo";

  private record Wish(NamespaceKey key, int count, boolean early, Particulars particulars) {
    OpenRequest.Item item(Cluster cluster) {
      return new OpenRequest.Item(
          key.name(),
          count,
          early,
          particulars.dateIn(cluster, key),
          particulars.seriesIn(cluster, key),
          particulars.correctsIn(cluster, key));
    }

    String describe(Cluster cluster) {
      return "%d of %s%s%s"
          .formatted(count, key.name(), early ? " early" : "", particulars.describe(cluster, key));
    }
  }

  private TransactionSteps() {}

  static Step open(Dice dice) {
    return open(dice, dice.newTransaction(), 35);
  }

  /** Opens a transaction that only reserves capacity. */
  static Step reserveCapacity(Dice dice, String id) {
    return open(dice, id, 0);
  }

  static Step open(Dice dice, String id, int earlyPercent) {
    TenantId tenant = dice.tenant();
    List<Wish> wishes = new ArrayList<>();
    for (int items = dice.pick(1, 1, 1, 1, 1, 2, 2, 0); items > 0; items--) {
      NamespaceName name =
          (wishes.isEmpty() ? dice.namespace() : dice.pick(dice.namespaces())).name();
      wishes.add(
          new Wish(
              new NamespaceKey(tenant, name),
              dice.pick(1, 1, 2, 3),
              dice.percent(earlyPercent),
              Particulars.of(dice)));
    }
    OpenRequest.Name name =
        dice.percent(93)
            ? new OpenRequest.Name.Given(id)
            : dice.pick(new OpenRequest.Name.ByKey(id), new OpenRequest.Name.Generated());
    String ref = dice.percent(30) ? dice.ref() : "";
    Duration life = dice.pick(Duration.ofSeconds(20), Duration.ofMinutes(2), Duration.ofDays(30));
    List<Compensation> undo = dice.percent(15) ? List.of(new Compensation(URL, "1")) : List.of();
    return client -> {
      Cluster cluster = client.cluster();
      List<OpenRequest.Item> items = wishes.stream().map(wish -> wish.item(cluster)).toList();
      OpenRequest request = new OpenRequest(name, items, ref, life, undo);
      send(
          client,
          tenant,
          "open %s %s for %s%s%s"
              .formatted(
                  name instanceof OpenRequest.Name.Given ? id : name,
                  wishes.stream().map(wish -> wish.describe(cluster)).toList(),
                  life,
                  ref.isEmpty() ? "" : " ref=" + ref,
                  undo.isEmpty() ? "" : " with a compensation"),
          context -> client.node().transactions.reserve(context, request));
    };
  }

  /** Opens a transaction that holds early numbers of one namespace, dated today. */
  static Step openEarly(Dice dice, String id) {
    NamespaceKey key = dice.namespace();
    var request =
        new OpenRequest(
            new OpenRequest.Name.Given(id),
            List.of(new OpenRequest.Item(key.name(), dice.pick(1, 2), true, null, "", null)),
            "",
            dice.pick(Duration.ofMinutes(2), Duration.ofDays(30)),
            List.of());
    return client ->
        send(
            client,
            key.tenant(),
            "open %s with early numbers of %s".formatted(id, key.name()),
            context -> client.node().transactions.reserve(context, request));
  }

  /** Opens a transaction that no namespace knows of, so it can outlast its tenant. */
  static Step openWithoutItems(Dice dice) {
    TenantId tenant = dice.tenant();
    String id = dice.newTransaction();
    var request =
        new OpenRequest(
            new OpenRequest.Name.Given(id),
            List.of(),
            dice.ref(),
            Duration.ofMinutes(dice.pick(1, 2)),
            List.of());
    return client ->
        send(
            client,
            tenant,
            "open %s without items".formatted(id),
            context -> client.node().transactions.reserve(context, request));
  }

  /** Opens a transaction that is dated today, and commits it after its period has ended. */
  static Step commitLate(Dice dice, Step meanwhile) {
    NamespaceKey key = dice.namespace();
    String id = dice.newTransaction();
    Wish wish =
        new Wish(key, 1, false, new Particulars(dice.series(), Duration.ZERO, true, false, -1));
    return client -> {
      Cluster cluster = client.cluster();
      var request =
          new OpenRequest(
              new OpenRequest.Name.Given(id),
              List.of(wish.item(cluster)),
              "",
              Duration.ofDays(30),
              List.of());
      send(
          client,
          key.tenant(),
          "open %s %s".formatted(id, wish.describe(cluster)),
          context -> client.node().transactions.reserve(context, request));
      client.note("370 days pass, as an outage");
      cluster.pass(Duration.ofDays(370).toMillis());
      meanwhile.run(client);
      send(
          client,
          key.tenant(),
          "commit " + id,
          context -> commitUnstranded(client, context, key, id));
    };
  }

  private static TransactionStatus commitUnstranded(
      Client client, RequestContext context, NamespaceKey key, String id) {
    try {
      return client.node().transactions.commit(context, id, false, TransactionAttempts.NONE);
    } catch (ProblemException e) {
      if ((e.isRefusal(Problem.Code.PERIOD_NOT_OPEN)
              || e.isRefusal(Problem.Code.CLOCK_OUT_OF_BOUNDS))
          && client.node().transactions.scope(context, id).namespaces().equals(List.of(key.name()))
          && client.cluster().namespace(key).orElseThrow().isGapless()) {
        throw new Violation("a gapless transaction outlasts its period", e.problem().detail());
      }
      throw e;
    }
  }

  static Step commit(Dice dice) {
    return commit(dice, dice.transaction());
  }

  static Step commit(Dice dice, String id) {
    TenantId tenant = dice.tenant();
    boolean afterRestore = dice.percent(70);
    return client ->
        send(
            client,
            tenant,
            "commit " + id,
            context ->
                client
                    .node()
                    .transactions
                    .commit(context, id, afterRestore, TransactionAttempts.NONE));
  }

  static Step voidTransaction(Dice dice) {
    return voidTransaction(dice, dice.transaction());
  }

  static Step voidTransaction(Dice dice, String id) {
    TenantId tenant = dice.tenant();
    return client ->
        send(
            client,
            tenant,
            "void " + id,
            context ->
                client
                    .node()
                    .transactions
                    .voidTransaction(context, id, "declined", TransactionAttempts.NONE));
  }

  /** Voids as a client's block does. It checks the row that it read, so it can't be overtaken. */
  static Step voidUnlessShared(Dice dice, String id) {
    TransactionKey key = new TransactionKey(dice.tenant(), id);
    return client -> {
      boolean shared =
          client
              .cluster()
              .log()
              .read(view -> {
                TransactionRecord row = view.table(TransactionRecord.TABLE).get(key);
                return row != null && row.isShared() && row.state() != TransactionState.VOIDED;
              });
      Optional<TransactionStatus> status =
          client.send(
              key.tenant(),
              "void %s unless shared".formatted(id),
              context ->
                  client
                      .node()
                      .transactions
                      .voidUnlessShared(context, id, "failed", TransactionAttempts.NONE));
      if (status.isPresent() && shared == (status.get().state() == TransactionState.VOIDED)) {
        throw new AssertionError(shared ? "a shared attempt was voided" : "a void had no effect");
      }
    };
  }

  static Step cancel(Dice dice) {
    return cancel(dice, dice.transaction());
  }

  static Step cancel(Dice dice, String id) {
    TenantId tenant = dice.tenant();
    return client -> {
      client
          .send(
              tenant,
              "cancel " + id,
              context -> client.node().transactions.cancel(context, id, "returned"))
          .ifPresent(status -> {
            record(client, tenant, status);
            client.ledger().cancellations().confirmed(tenant, status);
          });
    };
  }

  static Step putDestination(Dice dice) {
    TenantId tenant = dice.tenant();
    return client ->
        client.send(
            tenant,
            "put destination",
            context -> client.node().destinations.put(context, DESTINATION, URL, Optional.empty()));
  }

  static Step rotateOrDeleteDestination(Dice dice) {
    TenantId tenant = dice.tenant();
    return dice.percent(50)
        ? client ->
            client.send(
                tenant,
                "rotate destination",
                context -> client.node().destinations.rotate(context, DESTINATION))
        : client ->
            client.run(
                tenant,
                "delete destination",
                context -> client.node().destinations.delete(context, DESTINATION));
  }

  static Step registerCompensation(Dice dice) {
    return registerCompensation(dice, dice.transaction());
  }

  static Step registerCompensation(Dice dice, String id) {
    TenantId tenant = dice.tenant();
    Compensation call = new Compensation(URL, Integer.toString(dice.below(3)));
    return client ->
        client.send(
            tenant,
            "register compensation %s of %s".formatted(call.body(), id),
            context ->
                client.node().compensations.register(context, id, call, TransactionAttempts.NONE));
  }

  /** Does what the leader does for the next compensation, with or without a response. */
  static Step callCompensation(Dice dice) {
    int status = dice.pick(200, 500, 500, 410, -1);
    return client -> {
      EncodedLog log = client.cluster().log();
      for (CompensationTurn turn :
          log.read(view -> Backups.rows(view, CompensationTurn.TABLE)).keySet()) {
        CompensationKey key = turn.compensation();
        int attempt =
            log.read(view ->
                Objects.requireNonNull(view.table(CompensationRecord.TABLE).get(key))
                        .schedule()
                        .attempts()
                    + 1);
        RequestContext context = RequestContext.ofNode(key.tenant());
        client.propose(context, new CompensationCommand.BeginCall(key.saga(), key.step(), attempt));
        if (status > 0) {
          client.propose(
              context,
              new CompensationCommand.EndCall(key.saga(), key.step(), attempt, status, "", 0));
        }
      }
    };
  }

  static Step retryOrDismissCompensation(Dice dice) {
    int choice = dice.below(100);
    boolean retries = dice.percent(50);
    return client -> {
      List<CompensationKey> all =
          List.copyOf(
              client
                  .cluster()
                  .log()
                  .read(view -> Backups.rows(view, CompensationRecord.TABLE))
                  .keySet());
      if (!all.isEmpty()) {
        CompensationKey key = all.get(choice % all.size());
        CompensationService service = client.node().compensations;
        client.send(
            key.tenant(),
            (retries ? "retry " : "dismiss ") + key.id(),
            context ->
                retries
                    ? service.retry(context, key.id())
                    : service.dismiss(context, key.id(), "by hand"));
      }
    };
  }

  private static void send(
      Client client,
      TenantId tenant,
      String text,
      Function<RequestContext, TransactionStatus> request) {
    client.send(tenant, text, request).ifPresent(status -> record(client, tenant, status));
  }

  static void record(Client client, TenantId tenant, TransactionStatus status) {
    TenantLedger tenants = client.cluster().tenants;
    tenants.requireOwn(tenant, TenantLedger.Possession.transaction(status.id()));
    if (!status.replayed() && status.state() == TransactionState.OPEN) {
      tenants.bill(tenant, 0, 0, 1);
    } else if (!status.replayed() && status.state() == TransactionState.COMMITTED) {
      tenants.bill(
          tenant, status.numbers().stream().mapToInt(each -> each.ids().size()).sum(), 0, 0);
    }
    int place = 0;
    for (TransactionStatus.Numbers numbers : status.numbers()) {
      for (String id : numbers.ids()) {
        client
            .ledger()
            .acknowledgeInTransaction(
                client
                    .cluster()
                    .namespace(new NamespaceKey(tenant, numbers.namespace()))
                    .orElseThrow(),
                id,
                new Ledger.Owner(
                    "", status.id(), "attempt %d, ID %d".formatted(status.attempt(), place++)));
      }
      place += numbers.count() - numbers.ids().size();
    }
  }
}
