package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Calls the guarded services directly, as any protocol would, for a two-namespace transaction. */
final class NamespaceGuardTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NamespaceName REFUNDS = new NamespaceName("refunds");
  private static final List<NamespaceName> BOTH = List.of(ORDERS, REFUNDS);
  private static final List<String> CHANGES =
      List.of("reserve", "commit", "annul", "cancel", "register", "retry", "dismiss");
  private static final int OPERATIONS = 10;

  private final FakeAccessState state = new FakeAccessState();
  private final Authorizer authorizer =
      new Authorizer(
          state,
          state,
          state::read,
          state,
          _ -> (_, wanted) -> Result.of(new DailyQuota.Share(state.millis, wanted)),
          new TestingTicker(),
          new TestingClock());
  private final List<String> executed = new ArrayList<>();
  private final Transactions transactions =
      new GuardedTransactions(fake(Transactions.class), authorizer);
  private final Compensations compensations =
      new GuardedCompensations(fake(Compensations.class), fake(Transactions.class), authorizer);
  private List<NamespaceName> reserved = BOTH;
  private boolean replayed;
  private Result<List<NamespaceName>> lookup = Result.of(BOTH);

  /** Returns a service that records changes and always responds with the same transaction. */
  private <T> T fake(Class<T> service) {
    return service.cast(
        Proxy.newProxyInstance(
            service.getClassLoader(),
            new Class<?>[] {service},
            (_, method, _) -> {
              if (CHANGES.contains(method.getName())) {
                executed.add(method.getName());
              }
              return method.getName().equals("namespaces") ? lookup : Result.of(transaction());
            }));
  }

  private Transactions.TransactionStatus transaction() {
    return new Transactions.TransactionStatus(
        "t",
        1,
        TransactionState.OPEN,
        "",
        Instant.EPOCH,
        Optional.empty(),
        Optional.empty(),
        "",
        "",
        reserved.stream()
            .map(name -> new Transactions.Numbers(name, 1, false, Optional.empty(), List.of()))
            .toList(),
        replayed);
  }

  private RequestContext caller(Role role, String pattern) {
    Grants grants = new Grants(List.of(new Grant(role, List.of(new NamePattern(pattern)))));
    String key = state.make(TenantId.DEFAULT, grants).reveal();
    authorizer.renew();
    Credential credential = new Credential(key, InetAddress.getLoopbackAddress());
    return new RequestContext(
        Objects.requireNonNull(authorizer.authenticateCached(credential)), "");
  }

  /** Tries every operation, and returns the names of those that were allowed. */
  private List<String> allowed(RequestContext context) {
    Transactions.OpenRequest opening =
        new Transactions.OpenRequest(
            new Transactions.Name.Given("t"),
            reserved.stream().map(name -> new Transactions.Item(name, 1, false)).toList(),
            "",
            Duration.ofMinutes(1),
            List.of());
    Compensation call = new Compensation("https://shop.example/undo", "{}");
    Map<String, Result<?>> results = new LinkedHashMap<>();
    results.put("reserve", transactions.reserve(context, opening));
    results.put("commit", transactions.commit(context, "t", false));
    results.put("annul", transactions.annul(context, "t", ""));
    results.put("cancel", transactions.cancel(context, "t", ""));
    results.put("register", compensations.register(context, "t", call, 1));
    results.put("retry", compensations.retry(context, "c"));
    results.put("dismiss", compensations.dismiss(context, "c", ""));
    results.put("get", transactions.get(context, "t"));
    results.put("getCompensation", compensations.get(context, "c"));
    results.put("list", transactions.list(context, null, REFUNDS, 1, Optional.empty()));
    List<String> allowed = new ArrayList<>();
    results.forEach(
        (name, result) -> {
          if (result instanceof Result.Failure<?>(Problem problem)) {
            assertEquals(Problem.Code.NOT_ALLOWED, problem.code(), name);
          } else {
            allowed.add(name);
          }
        });
    return allowed;
  }

  private long refusals() {
    return authorizer.refused().take().stream().mapToLong(refusal -> refusal.count()).sum();
  }

  private long denials() {
    return authorizer.denials().stream().mapToLong(denial -> denial.times()).sum();
  }

  @Test
  void aPermissionInOnlySomeOfTheNamespacesChangesNothing() {
    assertEquals(List.of(), allowed(caller(Role.ADMIN, "orders")));
    assertEquals(List.of(), executed);
    assertEquals(OPERATIONS, refusals());
  }

  @Test
  void aRefusedRequestIsCountedOnce() {
    assertEquals(List.of(), allowed(caller(Role.ADMIN, "parcels")));
    assertEquals(OPERATIONS, refusals());
    assertEquals(OPERATIONS, denials());
  }

  @Test
  void eachRoleGetsItsOwnOperations() {
    assertEquals(List.of("get", "getCompensation", "list"), allowed(caller(Role.READER, "*")));
    assertEquals(
        List.of("reserve", "commit", "annul", "cancel", "register", "get", "getCompensation"),
        allowed(caller(Role.ISSUER, "*")));
    assertEquals(OPERATIONS, allowed(caller(Role.ADMIN, "*")).size());
  }

  @Test
  void aTransactionWithoutNamespacesNeedsThePermissionSomewhere() {
    lookup = Result.of(List.of());
    reserved = List.of();
    assertEquals(List.of("get", "getCompensation", "list"), allowed(caller(Role.READER, "*")));
    assertEquals(List.of(), executed);
    assertEquals(
        List.of("reserve", "commit", "annul", "cancel", "register", "get", "getCompensation"),
        allowed(caller(Role.ISSUER, "parcels")));
  }

  @Test
  void reportModeAllowsEverythingAndRecordsWhatWouldBeRefused() {
    state.in(AccessMode.REPORT);
    assertEquals(OPERATIONS, allowed(caller(Role.ADMIN, "orders")).size());
    assertEquals(CHANGES, executed);
    assertEquals(0, refusals());
    assertEquals(OPERATIONS, denials());
  }

  @Test
  void nothingIsRecordedWhileAccessControlIsOff() {
    state.in(AccessMode.OFF);
    assertEquals(OPERATIONS, allowed(caller(Role.ADMIN, "orders")).size());
    assertEquals(0, denials());
  }

  @Test
  void aFailedLookupOfTheNamespacesFailsTheRequest() {
    RequestContext admin = caller(Role.ADMIN, "*");
    lookup = Result.failure(Problem.unavailable(Problem.Code.NO_QUORUM, "no quorum"));
    assertEquals(lookup, (Result<?>) transactions.commit(admin, "t", false));
    assertEquals(lookup, (Result<?>) compensations.retry(admin, "c"));
    assertEquals(List.of(), executed);
  }

  @Test
  void aReplayedOpeningShowsNoNumbersOfOtherNamespaces() {
    replayed = true;
    Transactions.OpenRequest opening =
        new Transactions.OpenRequest(
            new Transactions.Name.Given("t"),
            List.of(new Transactions.Item(new NamespaceName("parcels"), 1, false)),
            "",
            Duration.ofMinutes(1),
            List.of());
    assertInstanceOf(
        Result.Failure.class, transactions.reserve(caller(Role.ISSUER, "parcels"), opening));
    assertInstanceOf(Result.Success.class, transactions.reserve(caller(Role.ISSUER, "*"), opening));
  }
}
