package io.tidemark.node.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.FakeLog.Fate;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProposerTest {

  private static final NodeLimits LIMITS = NodeLimits.DEFAULT;
  private static final Command CLOCK = new IncarnationCommand.ReportClock();

  private final TestingTicker ticker = new TestingTicker();
  private final FakeLog log = new FakeLog(ticker, "n1");
  private final TestingClock clock = new TestingClock();
  private final RecordedFaults faults = new RecordedFaults();
  private final Proposer proposer = proposer(log, 100);

  /** The task of the latest timer. */
  private Runnable timeout = () -> {};

  private Proposer proposer(LogWriter over, long firstNonce) {
    return new Proposer(
        over,
        new NodeName("n1"),
        clock,
        ticker,
        LIMITS,
        faults,
        firstNonce,
        (_, _, task) -> timeout = task);
  }

  private void register(String processNonce) {
    Proposal proposal =
        proposer
            .propose(TestCommands.registerIncarnation(processNonce), RequestContext.ofNode())
            .join();
    if (proposal
        instanceof
        Proposal.Decided(
            _,
            IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, _),
            _)) {
      proposer.register(number);
    }
  }

  private List<Integer> entrySizes() {
    return log.submitted().stream().map(entry -> entry.envelopes().size()).toList();
  }

  @Test
  void aSingleCommandIsSentImmediatelyInAnEnvelopeOfItsProcess() {
    register("p");
    clock.stepMillis(7);
    Proposal proposal = proposer.propose(CLOCK, RequestContext.ofNode()).join();
    Envelope envelope = log.submitted().getLast().envelopes().getFirst();
    assertEquals(new NodeName("n1"), envelope.proposer());
    assertEquals(new IncarnationNumber(1), envelope.incarnation());
    assertEquals(TestingClock.START_MILLIS + 7, envelope.clockMillis());
    assertEquals(TestingClock.START_MILLIS + 7, proposer.lastDecidedMillis());
    assertEquals(
        new Proposal.Decided(
            new LogPosition(1, 2),
            new IncarnationOutcome.ClockReported(),
            TestingClock.START_MILLIS + 7),
        proposal);
    assertEquals(
        RequestContext.ofNode(),
        new RequestContext(envelope.tenant(), envelope.principal(), envelope.requestId()));
  }

  @Test
  void aCommandThatIsExemptFromTheArchivesGateTravelsAlone() {
    register("p");
    log.always(FakeLog.Fate.HOLD);
    Command force = new ArchiveCommand.SetMode(ArchiveMode.ASYNC, true);
    for (Command command : List.of(CLOCK, CLOCK, CLOCK, force, CLOCK)) {
      var _ = proposer.propose(command, RequestContext.ofNode());
    }
    log.always(FakeLog.Fate.COMMIT);
    log.releaseAll();
    assertEquals(List.of(1, 1, 1, 1, 1, 1), entrySizes());
  }

  @Test
  void commandsDoNotQueueBehindEntriesThatWaitForTheArchive() {
    Semaphore submitted = new Semaphore(0);
    Proposer pipelining =
        proposer(
            new LogWriter() {
              @Override
              public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
                submitted.release();
                return new CompletableFuture<>();
              }

              @Override
              public boolean holdsReplies() {
                return true;
              }
            },
            1);
    pipelining.register(new IncarnationNumber(1));
    for (int i = 0; i < 2 * LIMITS.getInt(Limit.ENTRIES_IN_FLIGHT_MAX); i++) {
      var _ = pipelining.propose(CLOCK, RequestContext.ofNode());
      timeout.run();
      assertTrue(submitted.tryAcquire());
    }
  }

  @Test
  void theEnvelopeNamesTheCaller() {
    register("p");
    RequestContext caller = new RequestContext(new TenantId("shop"), "ops", "request-1");
    var _ = proposer.propose(CLOCK, caller).join();
    Envelope envelope = log.submitted().getLast().envelopes().getFirst();
    assertEquals(
        caller, new RequestContext(envelope.tenant(), envelope.principal(), envelope.requestId()));
  }

  @Test
  void beforeItIsRegisteredAProcessProposesNothingButItsRegistration() {
    assertInstanceOf(
        Proposal.Refused.class, proposer.propose(CLOCK, RequestContext.ofNode()).join());
    assertEquals(List.of(), log.submitted());
    assertEquals(List.of(), faults.causes());
    register("p");
    assertInstanceOf(
        Proposal.Decided.class, proposer.propose(CLOCK, RequestContext.ofNode()).join());
  }

  /** Proposes until the maximum number of entries is in flight. Returns the number of commands. */
  private int stall(Command command) {
    log.always(Fate.HOLD);
    int commands = 0;
    for (; log.held() < LIMITS.getInt(Limit.ENTRIES_IN_FLIGHT_MAX); commands++) {
      var _ = proposer.propose(command, RequestContext.ofNode());
      timeout.run();
    }
    return commands;
  }

  @Test
  void batchesGrowWithTheNumberOfCommandsInFlight() {
    register("p");
    log.always(Fate.HOLD);
    List<CompletableFuture<Proposal>> proposals =
        IntStream.range(0, 14)
            .mapToObj(i -> proposer.propose(CLOCK, RequestContext.ofNode()))
            .toList();
    assertEquals(List.of(1, 1, 1, 4), entrySizes());

    log.release(0);
    log.release(0);
    assertEquals(4, entrySizes().size());
    log.release(0);
    assertEquals(List.of(1, 1, 1, 4, 8), entrySizes());
    log.releaseAll();
    proposals.forEach(p -> assertInstanceOf(Proposal.Decided.class, p.join()));
  }

  @Test
  void aFewCommandsDoNotWaitForStalledEntries() {
    register("p");
    log.always(Fate.HOLD);
    for (int i = 0; i < 5; i++) {
      var _ = proposer.propose(CLOCK, RequestContext.ofNode());
    }
    assertEquals(List.of(1, 1, 1), entrySizes());
    timeout.run();
    assertEquals(List.of(1, 1, 1, 3), entrySizes());
    log.releaseAll();
  }

  @Test
  void manyCallersShareTwoEntries() {
    register("p");
    log.always(Fate.HOLD);
    propose(64);
    for (int i = 0; i < 20; i++) {
      int oldest = entrySizes().get(entrySizes().size() - log.held());
      log.release(0);
      propose(oldest);
    }
    assertTrue(
        entrySizes().reversed().stream().limit(10).allMatch(size -> size >= 30),
        entrySizes().toString());
  }

  @Test
  void afterABurstOnlyTheFirstSingleCommandWaits() {
    register("p");
    log.always(Fate.HOLD);
    propose(64);
    timeout.run();
    log.always(Fate.COMMIT);
    log.releaseAll();

    CompletableFuture<Proposal> first = proposer.propose(CLOCK, RequestContext.ofNode());
    assertFalse(first.isDone());
    timeout.run();
    assertTrue(first.isDone());
    assertTrue(proposer.propose(CLOCK, RequestContext.ofNode()).isDone());
  }

  @Test
  void theSystemTimerSendsBatchesWhileEarlierEntriesAreInFlight() throws InterruptedException {
    Semaphore submitted = new Semaphore(0);
    LogWriter distant =
        (_, _) -> {
          submitted.release();
          return new CompletableFuture<>();
        };
    Proposer timed =
        new Proposer(
            distant, new NodeName("n1"), clock, ticker, LIMITS, faults, 1, BatchTimer.SYSTEM);
    timed.register(new IncarnationNumber(1));
    for (int i = 0; i < 10; i++) {
      var _ = timed.propose(CLOCK, RequestContext.ofNode());
      assertTrue(submitted.tryAcquire(30, TimeUnit.SECONDS));
    }
  }

  private void propose(int commands) {
    for (int i = 0; i < commands; i++) {
      var _ = proposer.propose(CLOCK, RequestContext.ofNode());
    }
  }

  @Test
  void aFullEntryIsSentEvenWithFewCommands() {
    register("p");
    log.always(Fate.HOLD);
    Command put =
        TestCommands.putNamespace(
            new NamespaceName("a"),
            NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("A-{seq}", Reset.NONE, "UTC")),
            Precondition.none());
    propose(100);
    timeout.run();
    for (int i = 0; i < 20; i++) {
      var _ = proposer.propose(put, RequestContext.ofNode());
    }

    assertEquals(20, entrySizes().getLast());
    log.releaseAll();
  }

  @Test
  void anEntryHoldsABoundedNumberOfCommandsAndFewerWithText() {
    register("p");
    var _ = stall(CLOCK);
    int more = LIMITS.getInt(Limit.ENTRY_COMMANDS_MAX) * 2 + 5;
    for (int i = 0; i < more; i++) {
      var _ = proposer.propose(CLOCK, RequestContext.ofNode());
    }
    log.release(0);
    assertEquals(LIMITS.getInt(Limit.ENTRY_COMMANDS_MAX), entrySizes().getLast());
    log.releaseAll();
    timeout.run();
    log.releaseAll();
    assertEquals(1 + LIMITS.getInt(Limit.ENTRIES_IN_FLIGHT_MAX) + more, sum(entrySizes()));

    Command put =
        TestCommands.putNamespace(
            new NamespaceName("a"),
            NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("A-{seq}", Reset.NONE, "UTC")),
            Precondition.none());
    var _ = stall(put);
    for (int i = 0; i < 100; i++) {
      var _ = proposer.propose(put, RequestContext.ofNode());
    }
    log.release(0);
    assertTrue(entrySizes().getLast() <= 20, "commands with text: " + entrySizes().getLast());
    log.releaseAll();
  }

  @ParameterizedTest
  @ValueSource(strings = {"reserve", "commit", "keep"})
  void commandsWithManyGeneratedIdsFitTheirEntry(String type) {
    NamespaceName name = new NamespaceName("a");
    List<String> ids = Collections.nCopies(IdempotentCommand.KeepIds.IDS_MAX, "x".repeat(90));
    Place place = new Place(PeriodLabel.NONE, TimeWindow.EMPTY, DocumentDetails.NONE, false, ids);
    Wanted wanted = new Wanted(name, ids.size(), true, place);
    RequestHash hash = RequestHash.of(List.of("key"));
    int items = TransactionCommand.ITEMS_MAX;
    Command large =
        switch (type) {
          case "reserve" ->
              new TransactionCommand.Reserve(
                  "t", Collections.nCopies(items, wanted), "", 1_000, List.of());
          case "commit" -> new TransactionCommand.Commit("t", Collections.nCopies(items, place));
          default ->
              new IdempotentCommand.Execute(
                  hash, hash, new IdempotentCommand.KeepIds(name, 1, ids));
        };
    register("p");
    var _ = stall(CLOCK);
    for (int i = 0; i < 500; i++) {
      var _ = proposer.propose(large, RequestContext.ofNode());
    }
    log.release(0);
    timeout.run();

    Entry entry = log.submitted().getLast();
    assertEquals(large, entry.envelopes().getLast().command());
    assertTrue(EntryEncoding.encode(entry).length < EntryEncoding.ENTRY_BYTES_MAX / 4);
  }

  @Test
  void smallCommandsThatReturnWholeTransactionsAreSpreadOverEntries() {
    Command cancel = new TransactionCommand.Cancel("t", "", IssueScope.UNSTATED);
    register("p");
    var _ = stall(CLOCK);
    for (int i = 0; i < 1_000; i++) {
      var _ = proposer.propose(cancel, RequestContext.ofNode());
    }
    log.release(0);
    timeout.run();

    Entry entry = log.submitted().getLast();
    assertEquals(cancel, entry.envelopes().getLast().command());
    assertEquals(200, entry.envelopes().size());
  }

  private static int sum(List<Integer> sizes) {
    return sizes.stream().mapToInt(size -> size).sum();
  }

  @Test
  void commandsBeyondTheQueueLimitAreRefused() {
    register("p");
    int taken = stall(CLOCK) + LIMITS.getInt(Limit.QUEUED_COMMANDS_MAX);
    for (int i = 0; i < LIMITS.getInt(Limit.QUEUED_COMMANDS_MAX); i++) {
      assertFalse(proposer.propose(CLOCK, RequestContext.ofNode()).isDone());
    }
    Proposal refused = proposer.propose(CLOCK, RequestContext.ofNode()).join();
    assertInstanceOf(Proposal.Refused.class, refused);
    log.releaseAll();
    assertEquals(1 + taken, sum(entrySizes()));
  }

  /** As when the leader is lost under load: thousands of entries, each completed synchronously. */
  @Test
  void aFullQueueIsRefusedImmediatelyHoweverLongItIs() {
    register("p");
    var _ = stall(CLOCK);
    Command put =
        TestCommands.putNamespace(
            new NamespaceName("a"),
            NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("A-{seq}", Reset.NONE, "UTC")),
            Precondition.none());
    List<CompletableFuture<Proposal>> waiting =
        IntStream.range(0, LIMITS.getInt(Limit.QUEUED_COMMANDS_MAX))
            .mapToObj(i -> proposer.propose(put, RequestContext.ofNode()))
            .toList();
    log.always(Fate.REFUSE);
    log.release(0);
    waiting.forEach(p -> assertInstanceOf(Proposal.Refused.class, p.getNow(null)));
  }

  @Test
  void aLogThatThrowsDoesNotBlockLaterCommands() {
    register("p");
    log.always(() -> {
      throw new AssertionError("log failure");
    });
    for (int i = 0; i <= LIMITS.getInt(Limit.ENTRIES_IN_FLIGHT_MAX); i++) {
      assertInstanceOf(
          Proposal.Unknown.class, proposer.propose(CLOCK, RequestContext.ofNode()).getNow(null));
    }
    log.always(Fate.COMMIT);
    assertInstanceOf(
        Proposal.Decided.class, proposer.propose(CLOCK, RequestContext.ofNode()).getNow(null));
  }

  @Test
  void everyCommandHasAUniqueNonzeroNonce() {
    Proposer wrapping = proposer(log, -3);
    Set<Long> nonces = new HashSet<>();
    for (int i = 0; i < 10; i++) {
      assertTrue(nonces.add(wrapping.nextNonce()));
    }
    assertFalse(nonces.contains(0L));
  }

  @Test
  void aRefusedEntryIsReportedAsRefusedAndALostOneAsUnknown() {
    register("p");
    log.next(Fate.REFUSE, Fate.LOSE_REPLY, Fate.LOSE_ENTRY);
    assertInstanceOf(
        Proposal.Refused.class, proposer.propose(CLOCK, RequestContext.ofNode()).join());
    assertInstanceOf(
        Proposal.Unknown.class, proposer.propose(CLOCK, RequestContext.ofNode()).join());
    assertInstanceOf(
        Proposal.Unknown.class, proposer.propose(CLOCK, RequestContext.ofNode()).join());
    assertEquals(4, log.submitted().size(), "nothing is repeated behind the caller's back");
  }

  @ParameterizedTest
  @CsvSource({"100, OVERLOADED", "1400, NO_QUORUM"})
  void aTimeoutIsOverloadIfAnotherEntryHasJustCommitted(long millisAgo, Problem.Code code) {
    List<CompletableFuture<Submission>> submissions = new ArrayList<>();
    Proposer slow =
        proposer(
            (_, _) -> {
              submissions.add(new CompletableFuture<>());
              return submissions.getLast();
            },
            100);
    slow.register(new IncarnationNumber(1));
    var _ = slow.propose(CLOCK, RequestContext.ofNode());
    var late = slow.propose(CLOCK, RequestContext.ofNode());

    ticker.advanceMillis(LIMITS.get(Limit.PROPOSAL_MILLIS_MAX) - millisAgo);
    submissions.getFirst().complete(new Submission.Committed(new LogPosition(1, 1), List.of()));
    ticker.advanceMillis(millisAgo);
    submissions.getLast().complete(new Submission.Unknown("not committed in time"));

    assertEquals(code, Undecided.codeOf(((Proposal.Unknown) late.join()).detail()));
  }

  /** A log that responds to every entry with replies that the test supplies. */
  private record ScriptedLog(List<Reply> replies) implements ReplicatedLog {

    @Override
    public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
      return CompletableFuture.completedFuture(
          new Submission.Committed(new LogPosition(1, 1), replies));
    }

    @Override
    public CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
      return CompletableFuture.completedFuture(new ReadPoint.Unreachable("not asked for"));
    }

    @Override
    public @Nullable NodeName leader() {
      return null;
    }

    @Override
    public long leaderlessSinceNanos() {
      return Long.MAX_VALUE;
    }
  }

  private void assertMismatchHalts(Reply... replies) {
    Proposer misled = proposer(new ScriptedLog(List.of(replies)), 100);
    misled.register(new IncarnationNumber(1));
    assertInstanceOf(Proposal.Unknown.class, misled.propose(CLOCK, RequestContext.ofNode()).join());
    assertEquals(List.of(Fault.Cause.UNEXPECTED), faults.causes());
  }

  private static Reply reply(long incarnation, long nonce) {
    return new Reply(
        new IncarnationNumber(incarnation), nonce, 0, new IncarnationOutcome.ClockReported());
  }

  @Test
  void aReplyToAnotherIncarnationHaltsAndItsOutcomeIsNotPassedOn() {
    assertMismatchHalts(reply(2, 101));
  }

  @Test
  void aReplyWithAnotherNonceHaltsAndItsOutcomeIsNotPassedOn() {
    assertMismatchHalts(reply(1, 102));
  }

  @Test
  void aMissingReplyHalts() {
    assertMismatchHalts();
  }

  @Test
  void aSupersededProcessHalts() {
    register("p");
    Proposer successor = proposer(log, 5_000);
    var _ =
        successor.propose(TestCommands.registerIncarnation("q"), RequestContext.ofNode()).join();
    assertInstanceOf(
        Proposal.Decided.class, proposer.propose(CLOCK, RequestContext.ofNode()).join());
    assertEquals(List.of(Fault.Cause.SUPERSEDED), faults.causes());
  }

  @Test
  void closingRefusesQueuedCommandsAndLetsThoseInFlightComplete() {
    register("p");
    log.always(Fate.HOLD);
    CompletableFuture<Proposal> left = proposer.propose(CLOCK, RequestContext.ofNode());
    var _ = stall(CLOCK);
    List<CompletableFuture<Proposal>> waiting =
        IntStream.range(0, 3)
            .mapToObj(i -> proposer.propose(CLOCK, RequestContext.ofNode()))
            .toList();
    proposer.close();
    waiting.forEach(p -> assertInstanceOf(Proposal.Refused.class, p.join()));
    assertInstanceOf(
        Proposal.Refused.class, proposer.propose(CLOCK, RequestContext.ofNode()).join());
    log.releaseAll();
    assertInstanceOf(Proposal.Decided.class, left.join());
  }

  @Test
  void waitingForIdleEndsWithTheLastEntryOrAtTheDeadline() throws InterruptedException {
    register("p");
    proposer.awaitQuiet(1);
    log.always(Fate.HOLD);
    CompletableFuture<Proposal> proposal = proposer.propose(CLOCK, RequestContext.ofNode());
    proposer.awaitQuiet(0);
    assertFalse(proposal.isDone());
    Thread releasing = Thread.ofVirtual().start(log::releaseAll);
    proposer.awaitQuiet(10_000);
    releasing.join();
    assertTrue(proposal.isDone());
  }
}
