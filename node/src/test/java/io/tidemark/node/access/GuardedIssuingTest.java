package io.tidemark.node.access;

import static io.tidemark.node.access.FakeAccessState.ACME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.guard.GuardedIssuing;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class GuardedIssuingTest {
  private static final Grants ISSUER =
      new Grants(List.of(new Grant(Role.ISSUER, List.of(new NamePattern("orders*")))));

  private static final BlockingRunner NO_THREAD =
      _ ->
          CompletableFuture.completedFuture(
              Result.failure(Problem.unavailable(Problem.Code.OVERLOADED, "no thread")));

  private final FakeAccessState state = new FakeAccessState();
  private final AtomicLong reserved = new AtomicLong();
  private final Authorizer authorizer =
      Authorizers.ofMember(
          state,
          state,
          state::read,
          state,
          tenant ->
              (min, wanted) -> {
                reserved.addAndGet(wanted);
                return new DailyQuota.Share(0, wanted);
              },
          new TestingTicker(),
          new TestingClock());
  private final FakeIssuing issuing = new FakeIssuing();
  private final GuardedIssuing guarded =
      new GuardedIssuing(
          issuing,
          authorizer,
          request -> new Idempotency.ByRef("known").equals(request.idempotency()));

  /** Grants every request until it is set to fail, and records the requests. */
  private static final class FakeIssuing implements IdIssuing {

    final List<IssueRequest> asked = new ArrayList<>();
    boolean broken;

    @Override
    public Result<IdText> tryIssue(IssueRequest request, IdText text) {
      asked.add(request);
      return broken ? denied() : Result.of(text);
    }

    @Override
    public CompletableFuture<Result<IssuedIds>> issue(
        IssueRequest request, BlockingRunner blocking) {
      asked.add(request);
      return blocking.run(
          () -> broken ? denied() : Result.of(IssuedIds.of(text -> text.add("id"))));
    }

    private static <T> Result<T> denied() {
      return Result.failure(Problem.unavailable(Problem.Code.NO_QUORUM, "nothing is held"));
    }
  }

  @BeforeEach
  void makeTenant() {
    state.put(ACME, new TenantLimits(10, 0, 0));
  }

  private static Credential present(ApiKeyText key) {
    return new Credential(key.reveal(), InetAddress.ofLiteral("10.1.2.3"));
  }

  private static IssueRequest request(Caller caller, String namespace, int count) {
    return new IssueRequest(
        new RequestContext(caller, "r-1"),
        new IssueRequest.Source.OfNamespace(new NamespaceName(namespace)),
        count);
  }

  private static Problem.@Nullable Code code(@Nullable Result<?> answer) {
    return Objects.requireNonNull(answer) instanceof Result.Failure<?>(Problem problem)
        ? problem.code()
        : null;
  }

  private Result<IssuedIds> issue(IssueRequest request) {
    return guarded.issue(request, BlockingRunner.CALLING_THREAD).join();
  }

  private Caller known(ApiKeyText key) {
    return Objects.requireNonNull(authorizer.authenticateCached(present(key)));
  }

  @Test
  void whatAKeyMayNotHaveIsNotIssuedOnAnyWay() {
    IssueRequest request = request(known(state.make(TenantId.DEFAULT, ISSUER)), "refunds", 1);
    assertEquals(Problem.Code.NOT_ALLOWED, code(guarded.tryIssue(request, new IdText())));
    assertEquals(Problem.Code.NOT_ALLOWED, code(issue(request)));
    assertEquals(List.of(), issuing.asked);
  }

  @Test
  void whoeverIsNotKnownYetIsAskedForOnAThreadThatMayWait() {
    ApiKeyText key = state.generateKey();
    state.commit(() -> state.put(FakeAccessState.record(key, ACME, ISSUER, 0, List.of())));
    Caller pending = Caller.pending(present(key));
    assertNull(guarded.tryIssue(request(pending, "orders", 1), new IdText()));
    assertEquals(
        Problem.Code.OVERLOADED,
        code(guarded.issue(request(pending, "orders", 1), NO_THREAD).join()));
    assertNull(code(issue(request(pending, "orders", 1))));
    assertEquals(ACME, issuing.asked.getFirst().tenant());
  }

  @Test
  void aTenantThatIsNamedTooEarlyIsJudgedAllTheSame() {
    ApiKeyText acme = state.make(ACME, ISSUER);
    ApiKeyText root = state.make(TenantId.DEFAULT, Grants.ROOT);
    Caller toDefault = Caller.pending(present(acme)).in(TenantId.DEFAULT);
    assertEquals(Problem.Code.NOT_ALLOWED, code(issue(request(toDefault, "orders", 1))));
    assertEquals(List.of(), issuing.asked);
    assertNull(code(issue(request(Caller.pending(present(root)).in(ACME), "orders", 1))));
    assertEquals(ACME, issuing.asked.getFirst().tenant());
  }

  @Test
  void whatWasNotIssuedCountsForNoLimit() {
    IssueRequest request = request(known(state.make(ACME, ISSUER)), "orders", 10);
    issuing.broken = true;
    for (int i = 0; i < 3; i++) {
      assertEquals(Problem.Code.NO_QUORUM, code(guarded.tryIssue(request, new IdText())));
      assertEquals(Problem.Code.NO_QUORUM, code(issue(request)));
      assertEquals(Problem.Code.OVERLOADED, code(guarded.issue(request, NO_THREAD).join()));
    }
    issuing.broken = false;
    assertNull(code(guarded.tryIssue(request, new IdText())));
    assertEquals(Problem.Code.LIMIT_REACHED, code(guarded.tryIssue(request, new IdText())));
  }

  @Test
  void aRequestThatNeedsAThreadIsChargedOnce() {
    ApiKeyText key = state.make(ACME, ISSUER);
    assertNull(code(issue(request(Caller.pending(present(key)), "orders", 5))));
    assertNull(code(issue(request(known(key), "orders", 5))));
    assertEquals(Problem.Code.LIMIT_REACHED, code(issue(request(known(key), "orders", 1))));
  }

  @Test
  void aNodeThatWasCutOffIssuesNothingByAKeyThatWasRevokedMeanwhile() {
    ApiKeyText key = state.make(TenantId.DEFAULT, ISSUER);
    IssueRequest request = request(known(key), "orders", 1);
    state.live = false;
    state.reachable = false;
    assertNull(guarded.tryIssue(request, new IdText()));
    assertEquals(Problem.Code.OVERLOADED, code(guarded.issue(request, NO_THREAD).join()));
    assertEquals(Problem.Code.NO_QUORUM, code(issue(request)));

    state.reachable = true;
    state.commit(() -> {
      state.remove(key);
      authorizer.renew();
    });
    assertEquals(Problem.Code.NO_QUORUM, code(issue(request)));
    assertEquals(
        Problem.Code.CREDENTIALS_INVALID,
        code(issue(request(Caller.pending(present(key)), "orders", 1))));
    assertEquals(List.of(), issuing.asked);
    assertNotNull(
        guarded.tryIssue(request(known(state.make(ACME, ISSUER)), "orders", 1), new IdText()));
    assertTrue(state.live);
  }

  @Test
  void aReplayReservesNoShareOfTheDayButCountsTowardTheRate() {
    state.put(ACME, new TenantLimits(2, 5, 0));
    IssueRequest replay =
        request(known(state.make(ACME, ISSUER)), "orders", 1)
            .withIdempotency(new Idempotency.ByRef("known"));

    assertNull(code(issue(replay)));
    assertNull(code(issue(replay)));

    assertEquals(0, reserved.get());
    assertEquals(Problem.Code.LIMIT_REACHED, code(guarded.issue(replay, NO_THREAD).join()));
  }
}
