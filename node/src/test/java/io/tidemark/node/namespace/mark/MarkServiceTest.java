package io.tidemark.node.namespace.mark;

import static io.tidemark.node.issue.TestingNode.problem;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.restore.RestoreCommand.ResumeMatching;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Store;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.namespace.mark.HoldService.Hold;
import io.tidemark.node.namespace.mark.MarkService.LineEnd;
import io.tidemark.node.namespace.mark.MarkService.Moved;
import io.tidemark.node.namespace.mark.MarkService.Raise;
import io.tidemark.node.namespace.mark.MarkService.Raised;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Reset;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.HybridStore;
import java.nio.file.Path;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MarkServiceTest {

  private static final RequestContext CONTEXT = new RequestContext(TenantId.DEFAULT, "ops", "r-1");
  private static final NamespaceName NAME = new NamespaceName("invoices");

  private final TestingNode node = new TestingNode();
  private final MarkService marks = TestingMarks.of(node, new FakePeers());
  private final HoldService holds = TestingMarks.holdsOf(node, node.context.counters());
  private final String year = "" + node.clock.instant().atOffset(ZoneOffset.UTC).getYear();

  private void put(String template, Reset reset) {
    node.put(
        "invoices",
        SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS).withTemplate(template, reset, "UTC"));
  }

  private void hold() {
    RestoreHistory.Restore restore =
        new RestoreHistory.Restore(
            1,
            100,
            0,
            0,
            0,
            List.of(),
            List.of(NamespacePattern.parse("invoices").orElseThrow()),
            List.of(NamespacePattern.ALL));
    node.log
        .store()
        .writeOnly(tables ->
            tables
                .table(RestoreHistory.TABLE)
                .put(
                    OneRow.KEY,
                    new RestoreHistory(
                        EpochFloor.NONE, List.of(restore), RefHold.NONE, List.of())));
  }

  @Test
  void aResumeByPatternReportsTheGaplessSequencesAndItsDryRunChangesNothing() {
    put("INV-{seq:4}", Reset.NONE);
    continueAfter("INV-0008");
    hold();
    ResumeMatching refsOnly = new ResumeMatching(NamespacePattern.ALL, false);
    ResumeMatching skipping = new ResumeMatching(NamespacePattern.ALL, true);
    var raised = List.of(new PatternResumes.Sequence("invoices", false, 100, "INV-0109"));

    assertEquals(raised, holds.resumeMatching(CONTEXT, skipping, true).listed());
    assertEquals(
        List.of(new PatternResumes.Sequence("invoices", true, 0, null)),
        holds.resumeMatching(CONTEXT, refsOnly, false).listed());
    assertEquals(raised, holds.resumeMatching(CONTEXT, skipping, false).listed());
    assertEquals(0, holds.resumeMatching(CONTEXT, skipping, false).count());
  }

  private Moved continueAfter(String id) {
    return marks.continueAfter(CONTEXT, NAME, id, "");
  }

  private Hold page(int limit, Optional<String> token) {
    return holds.hold(CONTEXT, NAME, limit, token);
  }

  @Test
  void continuingIsRepeatableAndAcceptsStrippedZeros() {
    put("{date:yyyy}-{seq:4}", Reset.YEARLY);
    LineEnd line = new LineEnd(null, year, year + "-0347", 348, year + "-0348");
    assertEquals(new Moved(1, line, List.of()), continueAfter(year + "-347"));
    assertEquals(new Moved(348, line, List.of()), continueAfter(year + "-0347"));
    assertEquals(Code.MARK_NOT_RAISED, problemOf(() -> continueAfter(year + "-0300")).code());
    String detail = problemOf(() -> continueAfter(year + "-0300")).detail();
    assertTrue(detail.contains("already past that ID"), detail);
  }

  @Test
  void continuingMovesOnlyTheSeriesOfTheId() {
    put("INV/{series}/{seq:3}", Reset.NONE);
    assertEquals(
        new LineEnd("a", null, "INV/a/050", 51, "INV/a/051"), continueAfter("INV/a/050").line());
    assertEquals(1, continueAfter("INV/A/007").from());
  }

  @Test
  void aSequenceWithoutATemplateContinuesAfterANumber() {
    node.put("invoices", SequenceRule.DEFAULT);
    assertEquals(new LineEnd(null, null, "48211", 48_212, "48212"), continueAfter("048211").line());
    assertEquals(Code.RULE_INVALID, problemOf(() -> continueAfter("-4")).code());
  }

  @Test
  void aNumberIsEnoughIfTheRestOfTheIdIsFixed() {
    put("ORD-{seq:6}", Reset.NONE);
    assertEquals(
        new LineEnd(null, null, "ORD-048211", 48_212, "ORD-048212"), continueAfter("48211").line());
    assertEquals("ORD-049211", continueAfter("49,211").line().lastId());
  }

  @ParameterizedTest
  @CsvSource({
    "INV-{seq:4}, ORD-0001, does not fit the template",
    "INV-{seq:4}, 10000, does not fit the template",
    "INV-26-{seq:4+}, 2617, does not fit the template",
    "INV-{seq:4}{check:luhn}, 17, does not fit the template",
    "INV/{series}/{seq:4}, 17, does not fit the template",
    "INV-{seq:4}, INV-10000, does not fit the template",
    "{seq:4}{check:luhn}, 00011, wrong check digit",
    "{opaque:8}, 00000001, {opaque}"
  })
  void anIdThatNamesNoValueIsRefused(String template, String id, String why) {
    put(template, Reset.NONE);
    Problem problem = problemOf(() -> continueAfter(id));
    assertEquals("after", problem.faults().getFirst().field());
    assertTrue(problem.detail().contains(why), problem.detail());
  }

  @Test
  void raisingAnOpaqueSequenceIsAdvisedOnlyAfterARestore() {
    put("V-{opaque:6}", Reset.NONE);
    String detail = problemOf(() -> continueAfter("V-123456")).detail();
    assertTrue(detail.contains("another prefix") && !detail.contains("raise"), detail);
    for (String reason : List.of("", "moved")) {
      Raised raised = marks.previewRaise(CONTEXT, NAME, new Raise(Optional.empty(), "", 9, reason));
      assertTrue(raised.warnings().getFirst().contains("can repeat"));
    }

    hold();
    detail =
        problemOf(() -> holds.resume(CONTEXT, NAME, List.of("V-123456"), false, true)).detail();
    assertTrue(detail.contains("raise the mark"), detail);
    assertEquals(9, marks.raise(CONTEXT, NAME, new Raise(Optional.empty(), "", 9, ""), null).to());
  }

  @Test
  void aPlainRaiseStaysTheCommandThatOlderMembersKnow() {
    put("INV-{seq:4}", Reset.NONE);
    marks.raise(CONTEXT, NAME, new MarkService.Raise(Optional.empty(), "", 5, ""), null);
    assertEquals(
        LineCommand.RaiseHighWaterMark.class,
        node.log.submitted().getLast().envelopes().getFirst().command().getClass());
  }

  @Test
  void aRaiseWithAReasonIsReplayedEvenIfTheRuleHasChanged() {
    put("INV/{series}/{seq:3}", Reset.NONE);
    Raise raise = new Raise(Optional.empty(), "A", 40, "printed forms");
    assertEquals(
        new Raised(1, 40, false, "INV/A/040", List.of()), marks.raise(CONTEXT, NAME, raise, "k"));
    put("INV/{series}/{seq:3+}", Reset.NONE);
    assertEquals(
        new Raised(1, 40, true, "INV/A/040", List.of()), marks.raise(CONTEXT, NAME, raise, "k"));
    Raise other = new Raise(Optional.empty(), "b", 40, "printed forms");
    assertEquals(
        Code.IDEMPOTENCY_KEY_REUSED,
        problemOf(() -> marks.raise(CONTEXT, NAME, other, "k")).code());
    assertEquals(
        Code.SERIES_INVALID,
        problemOf(() ->
                marks.raise(
                    CONTEXT, NAME, new MarkService.Raise(Optional.empty(), "", 50, ""), null))
            .code());
  }

  @Test
  void theLinesOfAHoldArePagedAcrossSeriesAndPeriods() {
    put("{series}/{date:yyyy}/{seq:3}", Reset.YEARLY);
    List<String> ids = new ArrayList<>();
    for (String series : List.of("a", "b", "c")) {
      for (int period : List.of(Integer.parseInt(year) - 1, Integer.parseInt(year))) {
        ids.add("%s/%d/%03d".formatted(series, period, ids.size() + 1));
        continueAfter(ids.getLast());
      }
    }
    assertEquals(new Hold(false, false, List.of(), Optional.empty()), page(100, Optional.empty()));
    hold();
    for (int limit = 1; limit <= 7; limit++) {
      List<String> listed = new ArrayList<>();
      Optional<String> token = Optional.empty();
      do {
        Hold page = page(limit, token);
        page.lines().forEach(line -> listed.add(String.valueOf(line.lastId())));
        token = page.nextPageToken();
      } while (token.isPresent());
      assertEquals(ids, listed.stream().sorted().toList(), "limit " + limit);
    }
    assertEquals(
        Code.PAGE_TOKEN_INVALID,
        problemOf(() -> holds.hold(CONTEXT, NAME, 1, Optional.of("x"))).code());
  }

  @Test
  void anEncryptedStoreListsEveryLineAndRefusesTokensOfAnotherOrder(@TempDir Path directory) {
    put("{series}/{seq:3}", Reset.NONE);
    List<String> ids = IntStream.range(10, 30).mapToObj(i -> "s" + i + "/007").toList();
    ids.forEach(id -> continueAfter(id));
    Store clear = node.log.store();
    try (Store encrypted = encryptedCopy(directory.resolve("one"));
        Store rotated = encryptedCopy(directory.resolve("two"))) {
      List<String> listed = new ArrayList<>();
      Optional<String> token = Optional.empty();
      do {
        Hold page = page(encrypted, token);
        page.lines().forEach(line -> listed.add(String.valueOf(line.lastId())));
        token = page.nextPageToken();
      } while (token.isPresent());
      assertEquals(ids, listed.stream().sorted().toList());

      for (List<Store> change :
          List.of(
              List.of(clear, encrypted), List.of(encrypted, rotated), List.of(rotated, clear))) {
        Optional<String> former = page(change.getFirst(), Optional.empty()).nextPageToken();
        String refusal =
            String.valueOf(
                assertThrows(ProblemException.class, () -> page(change.getLast(), former))
                    .getMessage());
        assertTrue(refusal.contains("from the first page"), refusal);
      }
    }
  }

  private Store encryptedCopy(Path directory) {
    Store copy = HybridStore.openEmpty(directory, 1 << 26, DataKey.generate(MasterKey.generate()));
    Path file = directory.resolve("snapshot");
    node.log.store().read(view -> SnapshotFile.write(view, file));
    SnapshotFile.load(file, copy);
    return copy;
  }

  private Hold page(Store store, Optional<String> token) {
    NamespaceKey key = new NamespaceKey(TenantId.DEFAULT, NAME);
    return store.read(view ->
        new LineEnds(node.context.printing())
            .page(
                view,
                Objects.requireNonNull(view.table(NamespaceRecord.TABLE).get(key)),
                3,
                token));
  }

  @Test
  void resumingChecksItsIdsAndEndsTheHold() {
    put("INV-{seq:4}", Reset.NONE);
    continueAfter("INV-0008");
    hold();
    assertEquals(
        Code.MARK_NOT_RAISED,
        problemOf(() -> holds.resume(CONTEXT, NAME, List.of("INV-0007"), false, true)).code());
    assertEquals(
        Code.RULE_INVALID,
        problemOf(() -> holds.resume(CONTEXT, NAME, List.of("INV-0009", "INV-0010"), false, false))
            .code());
    List<LineEnd> lines = List.of(new LineEnd(null, null, "INV-0011", 12, "INV-0012"));
    assertEquals(lines, holds.resume(CONTEXT, NAME, List.of("INV-11"), false, true));
    assertEquals(
        new Hold(
            true,
            false,
            List.of(new LineEnd(null, null, "INV-0008", 9, "INV-0009")),
            Optional.empty()),
        page(100, Optional.empty()));

    assertEquals(lines, holds.resume(CONTEXT, NAME, List.of("INV-11"), false, false));
    assertFalse(page(100, Optional.empty()).held());
    assertEquals(lines, holds.resume(CONTEXT, NAME, List.of("INV-11"), false, false));
    assertEquals(
        Code.MARK_NOT_RAISED,
        problemOf(() -> holds.resume(CONTEXT, NAME, List.of("INV-15"), false, false)).code());
    assertEquals(12, continueAfter("INV-0020").from());
  }

  @Test
  void resumingReadsTheSeriesAndTheDateOfAnId() {
    node.put(
        "invoices",
        SequenceRule.DEFAULT
            .withMode(SequenceMode.GAPLESS)
            .withTemplate("{series}/{date:yyyy-MM}/{seq:3}", Reset.YEARLY, "UTC")
            .withNumbering(new Numbering(0, false, SeriesCounter.SHARED)));
    hold();
    String id = "a/%s-02/007".formatted(year);
    assertEquals(
        List.of(
            new LineEnd(
                null,
                year,
                id,
                8,
                "a/%s/008"
                    .formatted(YearMonth.from(node.clock.instant().atOffset(ZoneOffset.UTC))))),
        holds.resume(CONTEXT, NAME, List.of(id), false, false));
    assertEquals(8, continueAfter("b/%s-03/009".formatted(year)).from());
  }

  @Test
  void theDiskReserveStopsARedisSetButNotAnOperator() {
    node.put("invoices", SequenceRule.DEFAULT);
    node.diskFull = Problem.refused(Problem.Code.DISK_FULL, "n1 has no space");
    var set = new MarkService.Raise(Optional.empty(), "", 10, GapRecord.REDIS_SET_REASON);
    var byOperator = new MarkService.Raise(Optional.empty(), "", 10, "recovery");

    assertEquals(
        node.diskFull,
        assertThrows(ProblemException.class, () -> marks.raise(CONTEXT, NAME, set, null))
            .problem());
    assertEquals(10, marks.raise(CONTEXT, NAME, byOperator, null).to());
  }
}
