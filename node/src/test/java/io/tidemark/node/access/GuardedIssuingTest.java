package io.tidemark.node.access;

import static io.tidemark.node.access.FakeAccessState.ACME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyText;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Caller;
import io.tidemark.node.service.Credential;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.OnceIds;
import io.tidemark.node.service.Problem;
import io.tidemark.node.service.RequestContext;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class GuardedIssuingTest {
  private static final Grants ISSUER =
      new Grants(List.of(new Grant(Role.ISSUER, List.of(new NamePattern("orders*")))));

  private final FakeAccessState state = new FakeAccessState();
  private final Gate gate =
      new Gate(
          state,
          state,
          state::read,
          state,
          tenant -> (min, wanted) -> Answer.of(new DayAllowance.Share(0, wanted)),
          new TestingTicker(),
          new TestingClock());
  private final FakeIssuing issuing = new FakeIssuing();
  private final GuardedIssuing guarded = new GuardedIssuing(issuing, gate);

  /** Grants everything until it is told to fail, and keeps what it was asked for. */
  private static final class FakeIssuing implements IdIssuing {

    @Override
    public Answer<OnceIds> issueOnce(IssueRequest request) {
      return switch (issue(request)) {
        case Answer.Denied<List<String>>(Problem problem) -> Answer.denied(problem);
        case Answer.Granted<List<String>>(List<String> ids) ->
            Answer.of(new OnceIds(ids, false, Optional.empty()));
      };
    }

    final List<IssueRequest> asked = new ArrayList<>();
    boolean broken;

    @Override
    public Answer<IdText> tryIssue(IssueRequest request, IdText text) {
      asked.add(request);
      return broken ? denied() : Answer.of(text);
    }

    @Override
    public Answer<List<String>> issue(IssueRequest request) {
      asked.add(request);
      return broken ? denied() : Answer.of(Collections.nCopies(request.count(), "id"));
    }

    @Override
    public CompletableFuture<Answer<Consumer<IdText>>> issueLater(IssueRequest request) {
      return CompletableFuture.completedFuture(IdIssuing.written(issue(request)));
    }

    private static <T> Answer<T> denied() {
      return Answer.denied(Problem.unavailable(Problem.Code.NO_QUORUM, "nothing is held"));
    }
  }

  @BeforeEach
  void makeTenant() {
    state.put(ACME, new TenantLimits(10, 0, 0));
  }

  private static Credential shown(KeyText key) {
    return new Credential(key.reveal(), InetAddress.ofLiteral("10.1.2.3"));
  }

  private static IssueRequest request(Caller caller, String namespace, int count) {
    return new IssueRequest(
        new RequestContext(caller, "r-1"),
        new IssueRequest.Source.OfNamespace(new NamespaceName(namespace)),
        count);
  }

  private static Problem.@Nullable Code code(@Nullable Answer<?> answer) {
    return Objects.requireNonNull(answer) instanceof Answer.Denied<?>(Problem problem)
        ? problem.code()
        : null;
  }

  private Caller known(KeyText key) {
    return Objects.requireNonNull(gate.known(shown(key)));
  }

  @Test
  void whatAKeyMayNotHaveIsNotIssuedOnAnyWay() {
    IssueRequest request = request(known(state.make(TenantId.DEFAULT, ISSUER)), "refunds", 1);
    assertEquals(Problem.Code.NOT_ALLOWED, code(guarded.tryIssue(request, new IdText())));
    assertEquals(Problem.Code.NOT_ALLOWED, code(guarded.issue(request)));
    assertEquals(
        Problem.Code.NOT_ALLOWED, code(Objects.requireNonNull(guarded.issueLater(request)).join()));
    assertEquals(List.of(), issuing.asked);
  }

  @Test
  void whoeverIsNotKnownYetIsAskedForOnAThreadThatMayWait() {
    KeyText key = state.draw();
    state.commit(() -> state.put(FakeAccessState.record(key, ACME, ISSUER, 0, List.of())));
    Caller pending = Caller.pending(shown(key));
    assertNull(guarded.tryIssue(request(pending, "orders", 1), new IdText()));
    assertNull(guarded.issueLater(request(pending, "orders", 1)));
    assertNull(code(guarded.issue(request(pending, "orders", 1))));
    assertEquals(ACME, issuing.asked.getFirst().tenant());
  }

  @Test
  void aTenantThatIsNamedTooEarlyIsJudgedAllTheSame() {
    KeyText acme = state.make(ACME, ISSUER);
    KeyText root = state.make(TenantId.DEFAULT, Grants.ROOT);
    Caller toDefault = Caller.pending(shown(acme)).in(TenantId.DEFAULT);
    assertEquals(Problem.Code.NOT_ALLOWED, code(guarded.issue(request(toDefault, "orders", 1))));
    assertEquals(List.of(), issuing.asked);
    assertNull(code(guarded.issue(request(Caller.pending(shown(root)).in(ACME), "orders", 1))));
    assertEquals(ACME, issuing.asked.getFirst().tenant());
  }

  @Test
  void whatWasNotIssuedCountsForNoLimit() {
    IssueRequest request = request(known(state.make(ACME, ISSUER)), "orders", 10);
    issuing.broken = true;
    for (int i = 0; i < 3; i++) {
      assertEquals(Problem.Code.NO_QUORUM, code(guarded.tryIssue(request, new IdText())));
      assertEquals(Problem.Code.NO_QUORUM, code(guarded.issue(request)));
      assertEquals(
          Problem.Code.NO_QUORUM, code(Objects.requireNonNull(guarded.issueLater(request)).join()));
    }
    issuing.broken = false;
    assertNull(code(guarded.tryIssue(request, new IdText())));
    assertEquals(Problem.Code.LIMIT_REACHED, code(guarded.tryIssue(request, new IdText())));
  }

  @Test
  void aNodeThatWasCutOffIssuesNothingByAKeyThatWasRevokedMeanwhile() {
    KeyText key = state.make(TenantId.DEFAULT, ISSUER);
    IssueRequest request = request(known(key), "orders", 1);
    state.live = false;
    state.reachable = false;
    assertNull(guarded.tryIssue(request, new IdText()));
    assertNull(guarded.issueLater(request));
    assertEquals(Problem.Code.NO_QUORUM, code(guarded.issue(request)));

    state.reachable = true;
    state.commit(
        () -> {
          state.remove(key);
          gate.renew();
        });
    assertEquals(Problem.Code.NO_QUORUM, code(guarded.issue(request)));
    assertEquals(
        Problem.Code.CREDENTIALS_INVALID,
        code(guarded.issue(request(Caller.pending(shown(key)), "orders", 1))));
    assertEquals(List.of(), issuing.asked);
    assertNotNull(
        guarded.tryIssue(request(known(state.make(ACME, ISSUER)), "orders", 1), new IdText()));
    assertTrue(state.live);
  }
}
