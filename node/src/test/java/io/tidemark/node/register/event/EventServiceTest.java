package io.tidemark.node.register.event;

import static io.tidemark.node.issue.TestingNode.get;
import static io.tidemark.node.issue.TestingNode.later;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.event.EventText;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.register.event.EventService.Checkpoint;
import io.tidemark.node.register.event.EventService.Event;
import io.tidemark.node.register.event.EventService.Missing;
import io.tidemark.node.register.event.EventService.Page;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class EventServiceTest {

  private static final RequestContext CONTEXT = new RequestContext(TenantId.DEFAULT, "shop", "r-1");
  private static final int ALL = 1_000;

  private final TestingNode node = new TestingNode();
  private final EventService service =
      new EventService(
          new ClientCommands(node.proposer, node.leaderTracker),
          node.state,
          (event, hash, time) -> event + " " + hash,
          node.context.printing(),
          System::nanoTime);

  EventServiceTest() {
    node.put("orders", SequenceRule.DEFAULT);
    node.put("invoices", SequenceRule.DEFAULT);
  }

  private static <T> T granted(Supplier<T> call) {
    return get(later(call));
  }

  private Page after(String id, int limit) {
    return granted(
        () -> service.after(CONTEXT, Optional.of(id), EventFilter.ALL, limit, Duration.ZERO));
  }

  private List<Event> all() {
    return granted(
            () -> service.after(CONTEXT, Optional.empty(), EventFilter.ALL, ALL, Duration.ZERO))
        .events();
  }

  @Test
  void aReaderResumesWhereItLeftOff() {
    List<Event> all = all();
    assertTrue(all.size() > 2, all::toString);
    Page page = after(all.getFirst().id(), 1);
    assertEquals(new Page(Optional.empty(), List.of(all.get(1)), all.get(1).id(), true), page);
    assertEquals(List.of(), after(all.getLast().id(), ALL).events());
    assertEquals(List.of(), after("latest", ALL).events());
  }

  @Test
  void aWaitingReaderReceivesTheNextEvent() {
    String last = all().getLast().id();
    CompletableFuture<Page> waiting =
        later(() ->
            service.after(
                CONTEXT, Optional.of(last), EventFilter.ALL, ALL, Duration.ofSeconds(60)));
    node.put("receipts", SequenceRule.DEFAULT);
    Page page = get(waiting);
    assertTrue(page.events().getFirst().line().contains("\"object\":\"receipts\""));
  }

  @Test
  void anEventThatThisClusterNeverHadIsReportedAsAFork() {
    Event last = all().getLast();
    String future = EventChain.id(FakeLog.CLUSTER_ID, 1_000_000);
    assertEquals(
        new Page(
            Optional.of(new Missing("forked", future, Optional.of(last.id()), Optional.empty())),
            List.of(),
            last.id(),
            false),
        after(future, ALL));
    String other = EventChain.id("00000000-0000-4000-8000-000000000001", 2);
    Page page = after(other, ALL);
    assertEquals(
        Optional.of(new Missing("forked", other, Optional.empty(), Optional.empty())),
        page.missing());
    assertEquals(all(), page.events());
  }

  @Test
  void anotherTenantsEventsAreNotReturned() {
    RequestContext elsewhere = new RequestContext(new TenantId("other"), "shop", "r-2");
    assertEquals(
        List.of(),
        granted(() ->
                service.after(elsewhere, Optional.empty(), EventFilter.ALL, ALL, Duration.ZERO))
            .events());
  }

  @Test
  void aClusterAuditorReadsTheEventsOfAllTenants() {
    RequestContext elsewhere = new RequestContext(new TenantId("other"), "shop", "r-2");
    TenantRecord other = new TenantRecord(elsewhere.tenant(), TenantLimits.NONE, 0, 0, 0, 0);
    node.log.store().writeOnly(tables -> tables.table(TenantRecord.TABLE).put(other.name(), other));
    var _ = get(node.proposer.propose(new EventCommand.RecordBackup(), elsewhere));
    assertEquals(all(), readAs(Role.AUDITOR));
    List<Event> events = readAs(Role.CLUSTER_AUDITOR);
    assertEquals(all(), events.subList(0, events.size() - 1));
    assertTrue(events.getLast().line().contains("\"tenant\":\"other\""), events::toString);
  }

  private List<Event> readAs(Role role) {
    Grants grants = new Grants(List.of(new Grant(role)));
    Caller caller =
        new Caller(
            new Principal("key:a"), TenantId.DEFAULT, grants, false, "", "", IdQuota.UNLIMITED);
    RequestContext context = new RequestContext(caller, "r-3");
    return granted(
            () -> service.after(context, Optional.empty(), EventFilter.ALL, ALL, Duration.ZERO))
        .events();
  }

  @Test
  void aCheckpointHoldsTheHashOfTheLastLine() {
    Event last = all().getLast();
    Checkpoint checkpoint = granted(() -> service.checkpoint(Optional.empty()));
    assertEquals(last.id(), checkpoint.event());
    assertEquals(EventChain.hash(last.line()), checkpoint.hash());
    assertEquals(checkpoint.event() + " " + checkpoint.hash(), checkpoint.signature());
  }

  @Test
  void aPersonCanBeFoundAndThenErased() {
    RequestContext ann = new RequestContext(TenantId.DEFAULT, "token:corp:ann@example.com", "r-3");
    String name = node.log.store().read(v -> PersonRecord.nameOf(v.cluster(), ann.principal()));
    assertEquals(
        Problem.Code.PERSON_NOT_FOUND, problemOf(() -> service.erase(CONTEXT, name)).code());
    granted(() ->
        new ClientCommands(node.proposer, node.leaderTracker)
            .proposeWithoutRetry(ann, new EventCommand.RecordBackup(), Outcome.class));
    assertEquals(ann.principal(), granted(() -> service.person(Caller.ANYONE, name)));
    service.erase(CONTEXT, name);
    assertEquals(
        Problem.Code.PERSON_NOT_FOUND, problemOf(() -> service.person(Caller.ANYONE, name)).code());
  }

  @Test
  void backupsTakenTogetherAreRecordedOnce() {
    BackupRecorder recorder =
        new BackupRecorder(new ClientCommands(node.proposer, node.leaderTracker), () -> 0);
    int before = all().size();
    granted(() -> {
      recorder.downloading(CONTEXT, false);
      recorder.downloading(CONTEXT, false);
      return true;
    });
    assertEquals(before + 1, all().size());
    assertTrue(all().getLast().line().contains("backup.taken"));

    granted(() -> {
      recorder.downloading(CONTEXT, true);
      return true;
    });
    assertEquals(before + 2, all().size());
    assertTrue(all().getLast().line().contains("\"format\":\"plaintext\""));
  }

  private Page before(Optional<String> id, EventFilter filter, int limit) {
    return granted(() -> service.before(CONTEXT, id, filter, limit));
  }

  /** Returns what a filter selects, which must be the same in both orders. */
  private List<Event> selected(EventFilter filter) {
    List<Event> oldestFirst =
        granted(() -> service.after(CONTEXT, Optional.empty(), filter, ALL, Duration.ZERO))
            .events();
    assertEquals(oldestFirst.reversed(), before(Optional.empty(), filter, ALL).events());
    return oldestFirst;
  }

  private void recordBackup(RequestContext context) {
    var _ = get(node.proposer.propose(new EventCommand.RecordBackup(), context));
  }

  /** Appends events, one millisecond apart, and returns the time of the first. */
  private long append(int count) {
    return node.log
        .store()
        .write(tables -> {
          EventHead head = EventHead.of(tables);
          for (int i = 0; i < count; i++) {
            long number = head.next() + i;
            String line =
                new EventText()
                    .put("id", EventChain.id(FakeLog.CLUSTER_ID, number))
                    .put("object", i)
                    .toString();
            tables
                .table(EventRecord.TABLE)
                .put(number, new EventRecord(TenantId.DEFAULT, head.timeMillis() + 1 + i, line));
          }
          tables
              .table(EventHead.TABLE)
              .put(
                  OneRow.KEY,
                  new EventHead(
                      head.next() + count,
                      head.hash(),
                      head.first(),
                      head.firstMillis(),
                      head.characters(),
                      head.timeMillis() + count));
          return head.timeMillis() + 1;
        });
  }

  @Test
  void pagesOfTheNewestEventsReachTheOldest() {
    append(700);
    List<Event> events = new ArrayList<>();
    Page page = before(Optional.empty(), EventFilter.ALL, 1);
    for (; page.more(); page = before(Optional.of(page.last()), EventFilter.ALL, 600)) {
      events.addAll(page.events());
    }
    events.addAll(page.events());
    assertEquals(all().reversed(), events);
    assertEquals(List.of(), before(Optional.of(page.last()), EventFilter.ALL, 1).events());
  }

  @Test
  void filtersSelectWholeValues() {
    recordBackup(new RequestContext(TenantId.DEFAULT, "ops", "r-7"));
    List<Event> backup = List.of(all().getLast());
    assertEquals(backup, selected(new EventFilter("backup.taken", "", "", "", null, null)));
    assertEquals(backup, selected(new EventFilter("backup", "", "", "", null, null)));
    assertEquals(backup, selected(new EventFilter("", "", "ops", "r-7", null, null)));
    assertEquals(1, selected(new EventFilter("namespace", "orders", "", "", null, null)).size());
    assertEquals(List.of(), selected(new EventFilter("back", "", "", "", null, null)));
    assertEquals(List.of(), selected(new EventFilter("", "order", "", "", null, null)));
    assertEquals(List.of(), selected(new EventFilter("backup", "orders", "", "", null, null)));
  }

  @Test
  void anIdentitySelectsItsEventsUntilItIsErased() {
    RequestContext ann = new RequestContext(TenantId.DEFAULT, "token:corp:ann", "r-3");
    recordBackup(ann);
    String name = node.log.store().read(v -> PersonRecord.nameOf(v.cluster(), ann.principal()));
    EventFilter byIdentity = new EventFilter("", "", ann.principal(), "", null, null);
    assertEquals(1, selected(byIdentity).size());
    service.erase(CONTEXT, name);
    assertEquals(List.of(), selected(byIdentity));
    assertEquals(1, selected(new EventFilter("", "", name, "", null, null)).size());
  }

  @Test
  void aLongScanStopsWithACursorButATimeSpanIsFoundAtOnce() {
    Instant start = Instant.ofEpochMilli(append(2 * EventService.SCANNED_MAX + 101));
    EventFilter middle =
        new EventFilter("", Integer.toString(EventService.SCANNED_MAX + 50), "", "", null, null);
    Page newest = before(Optional.empty(), middle, ALL);
    Page oldest =
        granted(
            () -> service.after(CONTEXT, Optional.empty(), middle, ALL, Duration.ofSeconds(60)));
    assertTrue(
        newest.more() && newest.events().isEmpty() && oldest.more() && oldest.events().isEmpty());
    List<Event> found = before(Optional.of(newest.last()), middle, ALL).events();
    assertEquals(1, found.size());
    assertEquals(
        found,
        granted(() ->
                service.after(CONTEXT, Optional.of(oldest.last()), middle, ALL, Duration.ZERO))
            .events());

    Instant time = start.plusMillis(EventService.SCANNED_MAX + 50);
    EventFilter span = new EventFilter("", "", "", "", time, time);
    assertEquals(found, selected(span));
    assertFalse(before(Optional.empty(), span, ALL).more());
    assertEquals(
        List.of(), selected(new EventFilter("", "", "", "", time.plusSeconds(3_600), null)));
  }

  @Test
  void aWaitingReaderReceivesOnlyWhatItsFilterSelects() {
    Optional<String> last = Optional.of(all().getLast().id());
    EventFilter filter = new EventFilter("", "wanted", "", "", null, null);
    CompletableFuture<Page> waiting =
        later(() -> service.after(CONTEXT, last, filter, ALL, Duration.ofSeconds(60)));
    node.put("receipts", SequenceRule.DEFAULT);
    node.put("wanted", SequenceRule.DEFAULT);
    assertEquals(List.of(all().getLast()), get(waiting).events());
  }

  @Test
  void theNewestEventsAreLimitedToTheTenantAndItsHistory() {
    RequestContext elsewhere = new RequestContext(new TenantId("other"), "shop", "r-2");
    assertEquals(
        List.of(),
        granted(() -> service.before(elsewhere, Optional.empty(), EventFilter.ALL, ALL)).events());
    Optional<String> future = Optional.of(EventChain.id(FakeLog.CLUSTER_ID, 1_000_000));
    assertEquals(
        Problem.Code.EVENT_NOT_FOUND,
        problemOf(() -> service.before(CONTEXT, future, EventFilter.ALL, ALL)).code());
  }

  @Test
  void anInvalidIdIsRejected() {
    for (String text : List.of("", "17", FakeLog.CLUSTER_ID, FakeLog.CLUSTER_ID + "-x")) {
      assertEquals(
          Problem.Code.PAGE_TOKEN_INVALID,
          problemOf(() ->
                  service.after(CONTEXT, Optional.of(text), EventFilter.ALL, ALL, Duration.ZERO))
              .code());
    }
  }
}
