package io.tidemark.node.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.RequestContext;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How tenants share a {@link Proposer} and the log behind it. */
final class FairnessTest {
  private static final NodeLimits LIMITS = NodeLimits.DEFAULT;
  private static final RequestContext BUSY = RequestContext.ofNode(TenantId.DEFAULT);
  private static final RequestContext QUIET = RequestContext.ofNode(new TenantId("quiet"));
  private static final Command PLAIN = new AccessCommand.TakeQuota(1, 1);
  private static final Command RENEWAL = new IssuerCommand.Renew();
  private static final ImportRow ROW =
      new ImportRow(
          new ForeignValue(PeriodLabel.NONE, TimeWindow.EMPTY, 1, DocumentDetails.NONE),
          0,
          "ref",
          "",
          ImportRow.State.ISSUED,
          "");
  private static final Command IMPORT =
      new RegisterCommand.Import(
          new NamespaceName("a"),
          1,
          Collections.nCopies(500, ROW),
          false,
          IssueScope.UNSTATED,
          false);

  private final ArrayDeque<Sent> sent = new ArrayDeque<>();
  private final TestingClock clock = new TestingClock();
  private final TestingTicker ticker = new TestingTicker();
  private final Proposer proposer =
      new Proposer(
          (entry, _) -> {
            sent.add(new Sent(entry, new CompletableFuture<>()));
            return sent.getLast().result();
          },
          new NodeName("n1"),
          clock,
          ticker,
          LIMITS,
          new RecordedFaults(),
          1,
          BatchTimer.IMMEDIATE);

  private record Sent(Entry entry, CompletableFuture<Submission> result) {
    void commit() {
      result.complete(
          new Submission.Committed(
              new LogPosition(1, 1),
              entry.envelopes().stream()
                  .map(e ->
                      new Reply(
                          e.incarnation(), e.nonce(), 0, new IncarnationOutcome.ClockReported()))
                  .toList()));
    }
  }

  FairnessTest() {
    proposer.register(new IncarnationNumber(1));
    proposer.setShared(true);
  }

  @Test
  void renewalsComeFirstAndTenantsTakeTurnsInTheirOwnOrder() {
    stall();
    propose(3, PLAIN, BUSY);
    propose(2, PLAIN, QUIET);
    propose(1, RENEWAL, RequestContext.ofNode());
    sent.remove().commit();

    List<Envelope> entry = sent.getLast().entry().envelopes();
    long first = entry.get(1).nonce();
    assertEquals(
        List.of(5L, 0L, 3L, 1L, 4L, 2L), entry.stream().map(e -> e.nonce() - first).toList());
  }

  @Test
  void turnsAreByCost() {
    stall();
    propose(1, IMPORT, BUSY);
    propose(100, PLAIN, QUIET);
    sent.remove().commit();
    assertEquals(100, lastCommands().indexOf(IMPORT));
  }

  @Test
  void aBacklogWaitsOutsideTheLogAndOthersPassIt() {
    var imports = propose(16, IMPORT, BUSY);
    assertEquals(1, sent.size());
    propose(1, PLAIN, QUIET);
    assertEquals(List.of(PLAIN), lastCommands());
    for (Command urgent : List.of(RENEWAL, new ArchiveCommand.SetMode(ArchiveMode.ASYNC, true))) {
      propose(1, urgent, BUSY);
      assertEquals(List.of(urgent), lastCommands());
    }
    commitAll();
    imports.forEach(p -> assertInstanceOf(Proposal.Decided.class, p.getNow(null)));
  }

  @Test
  void aSoleTenantIsNotHeldBack() {
    proposer.setShared(false);
    propose(16, IMPORT, BUSY);
    assertEquals(16, sent.size());
  }

  @Test
  void aFullQueueRefusesOnlyTheTenantThatFilledIt() {
    stall();
    var flood = propose(LIMITS.getInt(Limit.QUEUED_COMMANDS_MAX), PLAIN, BUSY);
    assertInstanceOf(Proposal.Refused.class, flood.getLast().getNow(null));
    assertFalse(propose(1_000, PLAIN, QUIET).getLast().isDone());
  }

  @Test
  void aQueueThatASoleTenantFilledStillTakesRenewals() {
    proposer.setShared(false);
    stall();
    assertFalse(propose(LIMITS.getInt(Limit.QUEUED_COMMANDS_MAX), PLAIN, BUSY).getLast().isDone());
    assertInstanceOf(Proposal.Refused.class, proposer.propose(PLAIN, BUSY).getNow(null));
    assertFalse(proposer.propose(RENEWAL, RequestContext.ofNode()).isDone());
  }

  @Test
  void aBacklogDoesNotWaitForOneTimeoutAfterAnother() {
    var imports = propose(16, IMPORT, BUSY);
    sent.remove().result().complete(new Submission.Unknown("timed out"));
    assertInstanceOf(Proposal.Unknown.class, imports.getFirst().getNow(null));
    assertEquals(new Proposal.Refused("timed out"), imports.getLast().getNow(null));
    assertEquals(0, sent.size());
    propose(2, IMPORT, BUSY);
    assertEquals(1, sent.size());
  }

  @Test
  void aBacklogBehindSlowCommitsIsRefusedBeforeItsRequestsTimeOut() {
    var old = propose(3, IMPORT, BUSY).getLast();
    ticker.advanceMillis(LIMITS.get(Limit.CHANGE_MILLIS_MAX) / 2 + 1);
    var recent = proposer.propose(IMPORT, BUSY);
    commitAll();
    assertInstanceOf(Proposal.Refused.class, old.getNow(null));
    assertInstanceOf(Proposal.Decided.class, recent.getNow(null));
  }

  @Test
  void aForwardStepOfTheWallClockRefusesNoBacklog() {
    var imports = propose(3, IMPORT, BUSY);
    assertEquals(1, sent.size());
    clock.stepMillis(LIMITS.get(Limit.CHANGE_MILLIS_MAX));
    commitAll();
    imports.forEach(p -> assertInstanceOf(Proposal.Decided.class, p.getNow(null)));
  }

  @Test
  void closingRefusesABacklog() {
    var imports = propose(3, IMPORT, BUSY);
    proposer.close();
    commitAll();
    assertInstanceOf(Proposal.Decided.class, imports.getFirst().getNow(null));
    assertInstanceOf(Proposal.Refused.class, imports.get(2).getNow(null));
  }

  /** Slow and fast machines, with near and distant peers. */
  @ParameterizedTest
  @CsvSource({
    "false, 100, 4",
    "false, 10, 4",
    "false, 100, 40",
    "false, 30, 40",
    "true, 100, 4",
    "true, 10, 4",
    "true, 100, 40",
    "true, 30, 40"
  })
  void aQuietTenantIsServedQuicklyOnAnyNodeAndTheTotalRateStays(
      boolean imports, int microsPerCost, int roundTripMillis) {
    for (boolean sameNode : List.of(true, false)) {
      Model unlimited = new Model(microsPerCost, roundTripMillis, false);
      Model fair = new Model(microsPerCost, roundTripMillis, true);
      unlimited.run(imports, sameNode);
      fair.run(imports, sameNode);
      String figures =
          "%d commands against %d, median %d ms against %d"
              .formatted(fair.done, unlimited.done, fair.medianMillis(), unlimited.medianMillis());
      // On the slowest machine, entries that return within the target are small.
      double rateMin = !imports && microsPerCost == 100 && roundTripMillis == 4 ? 0.8 : 0.9;
      assertTrue(fair.done >= rateMin * unlimited.done, figures);
      assertTrue(fair.medianMillis() <= Math.max(40, 3 * roundTripMillis), figures);
    }
  }

  /** The costs are those of three nodes on two cores. */
  @Test
  void aQuietTenantFindsFewOfTwoThousandCallersAhead() {
    Model model = new Model(70, 3, true);
    model.run(false, true);
    List<Integer> ahead = model.commandsAhead.stream().sorted().toList();
    assertTrue(ahead.get(ahead.size() / 2) <= 180, ahead::toString);
  }

  @Test
  void theLimitRecoversWhenTheLogItselfBecomesSlower() {
    LoadLimit limit = new LoadLimit();
    assertTrue(carriesFullLoad(limit, 100, 2));
    assertFalse(carriesFullLoad(limit, 100, 40));
    assertTrue(carriesFullLoad(limit, LoadLimit.LATE_MILLIS_MAX / 40, 40));
    limit.route(2, false);
    assertTrue(carriesFullLoad(limit, 100, 100), "with another leader");
    limit.route(2, true);
    assertTrue(carriesFullLoad(limit, 100, 500), "with an archive in sync");
    assertTrue(limit.get() < 4_000, "an unused limit doesn't grow");
  }

  private static boolean carriesFullLoad(LoadLimit limit, int entries, long millis) {
    for (int i = 0; i < entries; i++) {
      long load = Math.min(limit.get(), 2_000);
      limit.committed((int) load / 2, load / 2, load, millis);
    }
    return limit.get() >= 2_000;
  }

  private List<CompletableFuture<Proposal>> propose(
      int count, Command command, RequestContext context) {
    return IntStream.range(0, count).mapToObj(_ -> proposer.propose(command, context)).toList();
  }

  private void stall() {
    propose(
        LIMITS.getInt(Limit.ENTRIES_IN_FLIGHT_MAX),
        new IncarnationCommand.ReportClock(),
        RequestContext.ofNode());
  }

  private void commitAll() {
    while (!sent.isEmpty()) {
      sent.remove().commit();
    }
  }

  private List<Command> lastCommands() {
    return sent.getLast().entry().envelopes().stream().map(Envelope::command).toList();
  }

  /** A log in simulated time, which replicates entries concurrently and applies them in order. */
  private static final class Model {
    private static final int ENTRY_COST = 10;
    private static final long WARM_UP_MICROS = 1_000_000;
    private static final long END_MICROS = 4_000_000;

    private final PriorityQueue<Event> events =
        new PriorityQueue<>(Comparator.comparingLong(Event::micros));
    private final List<Long> quietMillis = new ArrayList<>();

    /** For each quiet request, how many other commands were committed while it waited. */
    private final List<Integer> commandsAhead = new ArrayList<>();

    private final long microsPerCost;
    private final long roundTripMillis;
    private final boolean shared;
    private long micros;
    private long appliedMicros;
    private int done;

    private record Event(long micros, Runnable task) {}

    Model(long microsPerCost, long roundTripMillis, boolean shared) {
      this.microsPerCost = microsPerCost;
      this.roundTripMillis = roundTripMillis;
      this.shared = shared;
    }

    void run(boolean imports, boolean sameNode) {
      Proposer node = node();
      var _ = node.propose(RENEWAL, RequestContext.ofNode());
      for (int i = 0; i < (imports ? 16 : 2_000); i++) {
        callBusily(node, imports ? IMPORT : PLAIN);
      }
      events.add(new Event(WARM_UP_MICROS, () -> callQuietly(sameNode ? node : node())));
      while (micros < END_MICROS) {
        Event next = events.remove();
        micros = next.micros();
        next.task().run();
      }
    }

    long medianMillis() {
      return quietMillis.stream().sorted().toList().get(quietMillis.size() / 2);
    }

    private void callBusily(Proposer node, Command command) {
      var _ =
          node.propose(command, BUSY)
              .thenRun(() -> {
                done += micros > WARM_UP_MICROS ? 1 : 0;
                callBusily(node, command);
              });
    }

    private void callQuietly(Proposer node) {
      long begun = micros;
      int doneBefore = done;
      var _ =
          node.propose(PLAIN, QUIET)
              .thenRun(() -> {
                quietMillis.add((micros - begun) / 1_000);
                commandsAhead.add(done - doneBefore);
              });
      events.add(new Event(micros + 53_000, () -> callQuietly(node)));
    }

    private Proposer node() {
      Proposer node =
          new Proposer(
              (entry, _) -> submit(entry),
              new NodeName("n1"),
              () -> Instant.ofEpochMilli(micros / 1_000),
              () -> micros * 1_000,
              LIMITS,
              new RecordedFaults(),
              1,
              (millis, _, task) -> events.add(new Event(micros + millis * 1_000, task)));
      node.register(new IncarnationNumber(1));
      node.setShared(shared);
      return node;
    }

    private CompletableFuture<Submission> submit(Entry entry) {
      int cost =
          entry.envelopes().stream().map(Envelope::command).mapToInt(CommandWeights::costOf).sum();
      appliedMicros =
          Math.max(appliedMicros, micros + roundTripMillis * 1_000)
              + (ENTRY_COST + cost) * microsPerCost;
      Sent submitted = new Sent(entry, new CompletableFuture<>());
      events.add(new Event(appliedMicros, submitted::commit));
      return submitted.result();
    }
  }
}
