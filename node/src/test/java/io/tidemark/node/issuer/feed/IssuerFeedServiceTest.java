package io.tidemark.node.issuer.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.exchange.IssuerPoll;
import io.tidemark.node.cluster.exchange.IssuerWatch;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.Submission;
import io.tidemark.node.log.TestCommands;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class IssuerFeedServiceTest {
  private static final String NONCE = "secret";
  private static final NodeName ISSUER = FakeVoter.ISSUER;
  private static final Command RENEW = new IssuerCommand.Renew();

  private final FakeVoter voter = new FakeVoter();
  private final long own = voter.register(NONCE);

  private void assertRefused(String reason, String nonce, Envelope... envelopes) {
    int before = voter.log.submitted().size();
    String detail =
        assertInstanceOf(Submission.Refused.class, voter.propose(nonce, envelopes)).detail();
    assertTrue(detail.contains(reason), detail);
    assertEquals(before, voter.log.submitted().size());
  }

  private IssuerPoll.Response poll(String nonce, long since, List<byte[]> namespaces) {
    return voter
        .service
        .poll(new IssuerPoll.Request(own, nonce, since, namespaces, List.of(), false, false, 1_000))
        .join();
  }

  private IssuerPoll.Verdict poll() {
    return poll(NONCE, voter.cluster().applied().index(), List.of()).verdict();
  }

  private void watch(String nonce, long index, String... stale) {
    voter.service.watch(new IssuerWatch.Request(own, nonce, index, 0, List.of(stale), null)).join();
  }

  private void serve(int seconds) {
    for (int i = 0; i < seconds; i += 10) {
      voter.clock.stepMillis(10_000);
      voter.commit(new IncarnationCommand.ReportClock());
    }
  }

  @Test
  void oneForbiddenCommandRefusesTheWholeEntry() {
    for (Command command :
        List.of(
            TestCommands.putNamespace(
                new NamespaceName("a"), NamespaceRule.of(Kind.ULID), Precondition.none()),
            TestCommands.raiseHighWaterMark(new NamespaceName("a"), PeriodLabel.NONE, 5),
            new AccessCommand.PutTenant(new TenantId("acme"), TenantLimits.NONE),
            TestCommands.registerIncarnation("other"),
            new IncarnationCommand.ReportClock())) {
      assertRefused(
          "only reserve",
          NONCE,
          voter.envelope(ISSUER, own, "", RENEW),
          voter.envelope(ISSUER, own, "", command));
    }
  }

  @Test
  void anIssuerCannotActForACaller() {
    assertRefused("only reserve", NONCE, voter.envelope(ISSUER, own, "key:abc", RENEW));
  }

  @Test
  void anIssuerCannotActAsAnotherProcess() {
    long other = voter.register("other");
    long member = voter.cluster().current().firstEntry().getValue().value();

    assertRefused("not known", NONCE, voter.envelope(ISSUER, other, "", RENEW));
    assertRefused("not known", NONCE, voter.envelope(FakeVoter.N1, member, "", RENEW));
    assertRefused("not known", NONCE, voter.envelope(FakeVoter.N1, own, "", RENEW));
    assertEquals(IssuerPoll.Verdict.EXPIRED, poll("other", 0, List.of()).verdict());
  }

  @Test
  void theClocksInAnIssuersEntryAreDropped() {
    long before = voter.cluster().replicatedTimeMillis();
    Entry entry =
        new Entry(
            List.of(voter.envelope(ISSUER, own, "", RENEW)), Map.of(FakeVoter.N1, before + 5_000));

    assertInstanceOf(Submission.Committed.class, voter.propose(NONCE, entry));
    assertEquals(before, voter.cluster().replicatedTimeMillis());
  }

  @Test
  void nothingIsAcceptedBeforeTheUpgradeIsFinished() {
    FakeVoter old = new FakeVoter(FeatureLevel.SERVED_MIN - 1);
    Command register = new IssuerCommand.Register(NONCE, "h:1", "", "1");

    Submission submission = old.propose(NONCE, old.envelope(ISSUER, 0, "", register));
    assertTrue(
        assertInstanceOf(Submission.Refused.class, submission)
            .detail()
            .contains("start every voter"));
  }

  @Test
  void aPollIsConfirmedOnlyWhileTheLeaseOutlastsTheConfirmation() {
    assertEquals(IssuerPoll.Verdict.CONFIRMED, poll());
    serve(160);
    assertEquals(IssuerPoll.Verdict.RENEW, poll());
    voter.propose(NONCE, voter.envelope(ISSUER, own, "", RENEW));
    assertEquals(IssuerPoll.Verdict.CONFIRMED, poll());
    serve(310);
    assertEquals(IssuerPoll.Verdict.EXPIRED, poll());
  }

  @Test
  void aPollIsNotConfirmedWithoutAQuorumOrWithoutChangedAccessSettings() {
    long changed = voter.putTenant("acme");
    assertEquals(IssuerPoll.Verdict.ACCESS_CHANGED, poll(NONCE, changed - 1, List.of()).verdict());

    voter.log.reads(() -> new ReplicatedLog.ReadPoint.Unreachable("no quorum"));
    assertEquals(IssuerPoll.Verdict.UNREACHABLE, poll());
  }

  @Test
  void aResponseHasABoundedNumberOfNamespaces() {
    long index = voter.put("a", NamespaceRule.of(Kind.ULID));
    byte[] key = IssuerPoll.Row.of(NamespaceRecord.TABLE, FakeVoter.key("a"), null).key();

    IssuerPoll.Update update = poll(NONCE, index, Collections.nCopies(5_000, key)).update();
    assertEquals(IssuerPoll.MISSING_MAX, Objects.requireNonNull(update).namespaces().size());
  }

  @Test
  void onlyTheProcessItselfCanAcknowledgeAChange() {
    long changed = voter.put("a", NamespaceRule.of(Kind.ULID));
    watch("guessed", changed);
    assertEquals(List.of(), voter.service.awaitApplied(changed, 1).join());

    watch(NONCE, changed);
    long later = voter.commit(new IncarnationCommand.ReportClock());
    assertEquals(List.of(own), voter.service.awaitApplied(later, 1).join());
  }

  @Test
  void unknownTokenIssuersAreNotRemembered() {
    watch(NONCE, 0, "gone");

    assertFalse(voter.service.takeStale(new TokenIssuerName("gone")));
  }

  @Test
  void aMalformedTrafficReportIsIgnored() {
    TrafficCounts.Bucket bucket = new TrafficCounts.Bucket(null, 1);
    report(null);
    report(Arrays.asList(bucket, null));
    report(Collections.nCopies(1_000, bucket));
    report(List.of(bucket), new RecentTraffic(List.of(), null));
    report(
        List.of(bucket),
        new RecentTraffic(
            List.of(new RecentTraffic.Share("default", null, 1, 1, 0, 1, 0, 0)), List.of()));
    assertEquals(List.of(), voter.service.traffic());

    report(List.of(bucket));
    assertEquals(List.of(bucket), voter.service.traffic().getFirst().counts().waits());
  }

  private void report(List<TrafficCounts.Bucket> waits) {
    report(waits, null);
  }

  private void report(List<TrafficCounts.Bucket> waits, RecentTraffic recent) {
    TrafficCounts counts = new TrafficCounts(1, 1, 1, 0L, waits, null, recent);
    voter.service.watch(new IssuerWatch.Request(own, NONCE, 0, 0, List.of(), counts)).join();
  }
}
