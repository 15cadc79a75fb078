package io.tidemark.node.recovery.archive.admin;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ArchiveServiceTest {
  private static final RequestContext CONTEXT =
      new RequestContext(TenantId.DEFAULT, "admin", "r-1");

  private final TestingNode node = new TestingNode();
  private final FakeArchiveControl writer = new FakeArchiveControl();

  /** Each reading is a minute later, so that every wait times out at once. */
  private final AtomicLong minutes = new AtomicLong();

  private final ArchiveService service =
      new ArchiveService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          writer,
          () -> TimeUnit.MINUTES.toNanos(minutes.incrementAndGet()));

  @Test
  void syncModeBeginsOnlyOnceTheFirstBaseIsWritten() {
    writer.hasBase = false;
    assertFalse(service.enable(CONTEXT, ArchiveMode.SYNC).isRestorable());
    assertEquals(ArchiveMode.ASYNC, service.enable(CONTEXT, ArchiveMode.SYNC).mode());
    writer.hasBase = true;
    assertEquals(ArchiveMode.SYNC, service.enable(CONTEXT, ArchiveMode.SYNC).mode());
  }

  @ParameterizedTest
  @CsvSource({"2001,", "0,the store is down"})
  void notEvenForceEntersSyncModeWhileTheArchiveIsBehind(long lagMillis, @Nullable String error) {
    service.enable(CONTEXT, null);
    writer.lagMillis = lagMillis;
    writer.error = error;
    assertEquals(
        Problem.Code.ARCHIVE_UNAVAILABLE,
        problemOf(() -> service.setMode(CONTEXT, ArchiveMode.SYNC, true)).code());
    assertEquals(ArchiveMode.ASYNC, service.status().mode());
  }

  @Test
  void enablingAgainKeepsTheModeAndCancelsAPendingDisable() {
    service.enable(CONTEXT, ArchiveMode.SYNC);
    assertEquals(ArchiveMode.OFF, service.setMode(CONTEXT, ArchiveMode.OFF, false).pendingMode());
    assertEquals(ArchiveMode.SYNC, service.enable(CONTEXT, null).mode());
    assertNull(service.status().pendingMode());
  }

  @Test
  void aRequestToStayInSyncModeIsNotRetried() {
    service.enable(CONTEXT, ArchiveMode.SYNC);
    node.log.next(FakeLog.Fate.REFUSE);
    assertTrue(problemOf(() -> service.enable(CONTEXT, null)).retryable());
    node.log.next(FakeLog.Fate.REFUSE);
    assertTrue(problemOf(() -> service.setMode(CONTEXT, ArchiveMode.SYNC, false)).retryable());
  }

  @Test
  void aStoreThatFailsItsTestEnablesNothing() {
    writer.problem = Problem.refused(Problem.Code.MEMBER_UNFIT, "n2 has another directory");
    assertEquals(writer.problem, problemOf(() -> service.enable(CONTEXT, null)));
    assertEquals(ArchiveMode.OFF, service.status().mode());
  }

  @Test
  void aCommittedChangeSucceedsEvenIfTheWriterDoesNotRespond() {
    service.enable(CONTEXT, ArchiveMode.SYNC);
    writer.problem = Problem.unavailable(Problem.Code.NO_QUORUM, "no leader");
    ArchiveService.Status status = service.setMode(CONTEXT, ArchiveMode.ASYNC, true);
    assertTrue(status.forced());
    assertNull(status.writer());
  }
}
