package io.tidemark.node.issuer.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.log.TestCommands;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ChangeFeedTest {
  private static final NamespaceRule ULID = NamespaceRule.of(Kind.ULID);
  private static final long NEVER_MILLIS = 60_000;

  private final FakeVoter voter = new FakeVoter();
  private final ChangeFeed feed = voter.feed;

  @Test
  void reportsOnlyWhatChangedAfterTheIndex() {
    long first = voter.put("a", ULID);
    long access = voter.putTenant("acme");
    long last = voter.put("b", ULID);

    assertEquals(
        new ChangeFeed.Changes(false, true, Set.of(FakeVoter.key("b"))), feed.since(first));
    assertEquals(
        new ChangeFeed.Changes(false, false, Set.of(FakeVoter.key("b"))), feed.since(access));
    assertEquals(new ChangeFeed.Changes(false, false, Set.of()), feed.since(last));
  }

  @Test
  void aRaisedMarkAndADeletionAreChanges() {
    voter.put("gone", ULID);
    long before = voter.put("orders", NamespaceRule.of(SequenceRule.DEFAULT));
    voter.commit(
        TestCommands.raiseHighWaterMark(new NamespaceName("orders"), PeriodLabel.NONE, 500));
    voter.commit(
        new NamespaceCommand.DeleteNamespace(new NamespaceName("gone"), Precondition.none()));

    assertEquals(
        Set.of(FakeVoter.key("orders"), FakeVoter.key("gone")), feed.since(before).namespaces());
  }

  @Test
  void aForgottenChangeIsAGap() {
    long forgotten = voter.put("n0", ULID);
    for (int i = 1; i <= 1_000; i++) {
      voter.put("n" + i, ULID);
    }

    assertEquals(new ChangeFeed.Changes(true, true, Set.of()), feed.since(forgotten - 1));
    assertEquals(1_000, feed.since(forgotten).namespaces().size());
  }

  @Test
  void everythingBeforeASnapshotIsAGap() {
    long snapshot = voter.put("a", ULID);
    feed.stateReplaced(voter.cluster());

    assertTrue(feed.since(snapshot - 1).gap());
    assertFalse(feed.since(snapshot).gap());
    assertTrue(feed.awaitChange(snapshot - 1, NEVER_MILLIS).getNow(false));
  }

  @Test
  void aWatchEndsWithTheNextChangeButNotWithOtherEntries() {
    long index = voter.put("a", ULID);
    CompletableFuture<Boolean> watch = feed.awaitChange(index, NEVER_MILLIS);
    voter.commit(new IncarnationCommand.ReportClock());
    assertFalse(feed.awaitChange(index, 1).join());
    assertFalse(watch.isDone());

    voter.put("b", ULID);
    assertTrue(watch.join());
  }
}
