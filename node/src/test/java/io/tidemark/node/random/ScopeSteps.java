package io.tidemark.node.random;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.operate.search.SearchService;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Requests of keys that are limited to some namespaces, while access is enforced. No key reaches
 * outside its scope: it neither sees nor changes such a transaction or its compensations. Within
 * its scope, it never lacks a permission.
 */
final class ScopeSteps {

  /** Begins the ref of a transaction without items, so that its opener is known after a restore. */
  private static final String OPENER = "opened by ";

  private static final List<Key> KEYS =
      Stream.of("inv", "inv", "inv*", "orders", "inv orders", "new*", "*").map(Key::new).toList();

  /** An administrator of the namespaces that match one of the patterns, which spaces separate. */
  private record Key(String patterns) {
    RequestContext context(TenantId tenant) {
      List<NamePattern> names = Stream.of(patterns.split(" ")).map(NamePattern::new).toList();
      Grants grants = new Grants(List.of(new Grant(Role.ADMIN, names)));
      Principal principal = Principal.ofToken("login", patterns.replace(' ', '+'));
      return new RequestContext(
          new Caller(principal, tenant, grants, false, "", "", IdQuota.UNLIMITED),
          Client.REQUEST_ID);
    }

    boolean has(String wanted) {
      return Stream.of(patterns.split(" ")).anyMatch(own -> wanted.matches(own.replace("*", ".*")));
    }
  }

  private enum Action {
    OPEN,
    OPEN_WITH_ITEM,
    GET,
    LIST,
    SEARCH,
    COMMIT,
    VOID,
    CANCEL,
    ADD_COMPENSATION,
    LIST_COMPENSATIONS,
    GET_COMPENSATION,
    RETRY,
    DISMISS
  }

  private record Request(Key key, Action action, TransactionKey id, NamespaceName namespace) {}

  private ScopeSteps() {}

  /** One key opens a transaction, and others send all kinds of requests for it. */
  static List<Step> scene(Dice dice) {
    TransactionKey id = new TransactionKey(dice.tenant(), "scoped" + dice.below(2));
    NamespaceName namespace = dice.namespace().name();
    Key opener = dice.pick(KEYS);
    Action opening = dice.percent(70) ? Action.OPEN : Action.OPEN_WITH_ITEM;
    List<Step> steps = new ArrayList<>();
    steps.add(TransactionSteps.putDestination(dice));
    steps.add(step(new Request(opener, opening, id, namespace)));
    steps.add(step(new Request(opener, Action.ADD_COMPENSATION, id, namespace)));
    for (int count = 6 + dice.below(8); count > 0; count--) {
      steps.add(
          dice.percent(10)
              ? dice.pick(NodeSteps.pass(Duration.ofSeconds(45)), NodeSteps.upgrade())
              : step(new Request(dice.pick(KEYS), dice.pick(Action.values()), id, namespace)));
    }
    return steps;
  }

  /** It judges by the row that it read, so it can't be overtaken. */
  private static Step step(Request request) {
    return client -> {
      TransactionRecord before = stored(client, request.id());
      boolean foreign = before != null && isForeign(before, request);
      String text =
          "%s %s by the key for %s"
              .formatted(request.action(), request.id().id(), request.key().patterns());
      boolean reached =
          client
              .send(
                  request.id().tenant(),
                  text,
                  _ -> {
                    try {
                      return send(client, request, before);
                    } catch (ProblemException e) {
                      if (e.isRefusal(Problem.Code.NOT_ALLOWED)
                          && !foreign
                          && isOwn(before, request)) {
                        throw new Violation("a key reaches all of its scope", e.problem().detail());
                      }
                      throw e;
                    }
                  })
              .orElse(false);
      if (foreign && reached) {
        throw new Violation("no key reaches outside its scope", text);
      }
    };
  }

  private static boolean isForeign(TransactionRecord row, Request request) {
    return !needs(row).allMatch(request.key()::has);
  }

  private static boolean isOwn(@Nullable TransactionRecord row, Request request) {
    return row != null
        && needs(row).findAny().isPresent()
        && needs(row).allMatch(request.key()::has)
        && (request.action() != Action.OPEN_WITH_ITEM
            || request.key().has(request.namespace().value()));
  }

  /** Returns the names and patterns that a key must have; none if the opener isn't known. */
  private static Stream<String> needs(TransactionRecord row) {
    String ref = row.opening().ref();
    return ref.startsWith(OPENER)
        ? Stream.of(ref.substring(OPENER.length()).split(" "))
        : row.items().stream().map(item -> item.namespace().value());
  }

  /** Returns whether the response showed the transaction or one of its compensations. */
  private static boolean send(Client client, Request request, @Nullable TransactionRecord row) {
    ServedNode node = client.node();
    GuardedTransactions transactions = new GuardedTransactions(node.transactions, node.authorizer);
    GuardedCompensations compensations =
        new GuardedCompensations(node.compensations, node.transactions, node.authorizer);
    TenantId tenant = request.id().tenant();
    RequestContext context = request.key().context(tenant);
    String id = request.id().id();
    long attempt = row == null ? TransactionAttempts.NONE : row.attempt();
    String step = row == null ? "" : new CompensationKey(tenant, row.saga(), 1).id();
    Optional<String> firstPage = Optional.empty();
    switch (request.action()) {
      case OPEN, OPEN_WITH_ITEM ->
          TransactionSteps.record(client, tenant, transactions.reserve(context, opening(request)));
      case COMMIT ->
          TransactionSteps.record(client, tenant, transactions.commit(context, id, true, attempt));
      case VOID ->
          TransactionSteps.record(
              client, tenant, transactions.voidTransaction(context, id, "declined", attempt));
      case CANCEL -> transactions.cancel(context, id, "returned");
      case GET -> transactions.get(context, id);
      case ADD_COMPENSATION ->
          compensations.register(context, id, new Compensation(TransactionSteps.URL, "1"), attempt);
      case GET_COMPENSATION -> compensations.get(context, step);
      case RETRY -> compensations.retry(context, step);
      case DISMISS -> compensations.dismiss(context, step, "by hand");
      case LIST -> {
        return transactions.list(context, null, null, 100, firstPage).transactions().stream()
            .anyMatch(each -> each.id().equals(id));
      }
      case LIST_COMPENSATIONS -> {
        return compensations
            .list(context, null, null, false, 100, firstPage)
            .compensations()
            .stream()
            .anyMatch(each -> each.transaction().equals(id));
      }
      case SEARCH -> {
        SearchService.Found found = node.search.find(context, id, Optional.empty());
        return !found.events().isEmpty()
            || found.matches().stream()
                .anyMatch(match ->
                    match instanceof SearchService.Match.OfTransaction each
                        && each.transaction().id().equals(id));
      }
    }
    return true;
  }

  private static OpenRequest opening(Request request) {
    boolean hasItem = request.action() == Action.OPEN_WITH_ITEM;
    return new OpenRequest(
        new OpenRequest.Name.Given(request.id().id()),
        hasItem ? List.of(new OpenRequest.Item(request.namespace(), 1, false)) : List.of(),
        hasItem ? "" : OPENER + request.key().patterns(),
        Duration.ofSeconds(30),
        List.of());
  }

  private static @Nullable TransactionRecord stored(Client client, TransactionKey id) {
    return client
        .cluster()
        .log()
        .read(view -> Optional.ofNullable(view.table(TransactionRecord.TABLE).get(id)))
        .orElse(null);
  }
}
