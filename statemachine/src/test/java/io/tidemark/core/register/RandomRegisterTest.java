package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mixes everything that numbers documents with repeated restores. The test keeps the books, which
 * no restore loses, and compares the register with them value by value.
 */
final class RandomRegisterTest {

  private static final String EXPIRING = "expiring";
  private static final List<String> NAMESPACES = List.of("plain", "series", "shared", EXPIRING);
  private static final List<Line> LINES =
      List.of(
          Line.of("plain"),
          new Line("series", "a", 2027),
          new Line("series", "A", 2027),
          new Line("series", "a", 2028),
          new Line("shared", "x", 0),
          new Line("shared", "y", 0),
          Line.of(EXPIRING));

  @TempDir Path directory;

  @Test
  void noNumberHasTwoOwnersAndEveryValueIsAccountedFor() {
    runSeeds(0, 10);
  }

  @Test
  @Tag("slow")
  void noNumberHasTwoOwnersWithMoreSeeds() {
    runSeeds(10, 40);
  }

  private void runSeeds(long first, long end) {
    for (long seed = first; seed < end; seed++) {
      try {
        new Run(new RegisterCluster(directory), new Random(seed)).run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed %d: %s".formatted(seed, e), e);
      }
    }
  }

  /** A value of a counter. Series that share a counter share their values. */
  private record Slot(Line counter, long value) {
    Slot {
      counter = counterOf(counter);
    }
  }

  private record Booking(Line line, long value, String ref, String transaction) {}

  private static Line counterOf(Line line) {
    return line.namespace().equals("shared") ? Line.of("shared") : line;
  }

  private static long stepOf(Line line) {
    return line.namespace().equals("plain") ? 3 : 1;
  }

  private static final class Run {

    private final RegisterCluster cluster;
    private final Random random;
    private final Set<Slot> handedOut = new HashSet<>();
    private final List<Booking> books = new ArrayList<>();
    private final Map<String, Line> undecided = new LinkedHashMap<>();
    private final Map<String, Long> attempts = new HashMap<>();
    private final Map<Line, Long> marksInBackup = new HashMap<>();
    private int names;

    Run(RegisterCluster cluster, Random random) {
      this.cluster = cluster;
      this.random = random;
      SequenceRule gapless = RegisterCluster.GAPLESS;
      cluster.create(
          "plain",
          NamespaceRule.of(
              SequenceRule.plain(SequenceMode.GAPLESS, 1, 3, 1_000_000, new RangeSize(1, 1))));
      cluster.create(
          "series",
          NamespaceRule.of(
              gapless
                  .withTemplate("{series}/{date:yyyy}/{seq:6}", Reset.YEARLY, "UTC")
                  .withNumbering(
                      new Numbering(400 * RegisterCluster.DAY, false, SeriesCounter.SEPARATE))));
      cluster.create(
          "shared",
          NamespaceRule.of(
              gapless
                  .withTemplate("{series}/{seq:6}", Reset.NONE, "UTC")
                  .withNumbering(new Numbering(0, false, SeriesCounter.SHARED))));
      cluster.create(EXPIRING, NamespaceRule.of(gapless).withRetention(60_000));
      cluster.create("payments", NamespaceRule.of(Kind.UUID7).withRetention(60_000));
    }

    void run() {
      for (int restores = 0; restores < 3; restores++) {
        work(random.nextInt(30));
        backUp();
        work(random.nextInt(50));
        check();
        restore();
        check();
      }
      work(30);
      cluster.serve(500 * RegisterCluster.DAY);
      check();
    }

    private void work(int steps) {
      for (int i = 0; i < steps; i++) {
        Line line = oneOf(LINES);
        String name = "d" + ++names;
        switch (random.nextInt(15)) {
          case 0, 1 -> recordDocument(line, handOut(line, cluster.number(line, name)), name, "");
          case 2 -> byKey(line, name);
          case 3, 4 -> open(line, name);
          case 5, 6, 7 -> decide();
          case 8 -> importOne(line, name);
          case 9 ->
              cluster.granted(
                  LineOutcome.HighWaterMarkRaised.class,
                  cluster.continuing(line, cluster.mark(line) + random.nextInt(4) * stepOf(line)));
          case 10 -> repeatOrCancel();
          case 11 -> payment(name);
          case 12 -> cancelByValue();
          case 13 -> explain(line);
          default -> cluster.pass(random.nextInt(60_000));
        }
      }
    }

    private long handOut(Line line, long value) {
      assertTrue(handedOut.add(new Slot(line, value)), () -> value + " of " + line + " twice");
      return value;
    }

    private void recordDocument(Line line, long value, String ref, String transaction) {
      if (!line.namespace().equals(EXPIRING)) {
        books.add(new Booking(line, value, ref, transaction));
      }
    }

    private void byKey(Line line, String name) {
      RequestHash key = RequestHash.of(List.of(name));
      long first = cluster.mark(line);
      cluster.granted(
          IdempotentOutcome.Executed.class,
          new IdempotentCommand.Execute(key, key, cluster.reserve(line, 2)));
      recordDocument(line, handOut(line, first), "", "");
      recordDocument(line, handOut(line, first + stepOf(line)), "", "");
    }

    private void payment(String id) {
      Command bind =
          new IdempotentCommand.BindId(
              "p" + random.nextInt(3), new NamespaceName("payments"), id, null);
      IdempotentOutcome.RefBound bound = cluster.granted(IdempotentOutcome.RefBound.class, bind);
      assertEquals(
          bound.replayed() ? 0 : 1,
          cluster.read(view -> Register.byId(view, TenantId.DEFAULT, id)).size());
    }

    private void open(Line line, String id) {
      TransactionRecord opened =
          cluster.transaction(RegisterCluster.open(line, id, random.nextBoolean()));
      attempts.put(id, opened.attempt());
      TransactionItem item = opened.items().getFirst();
      if (item.isNumbered()) {
        handOut(line, item.numbers().range().first());
      }
      undecided.put(id, line);
    }

    private void decide() {
      if (undecided.isEmpty()) {
        return;
      }
      String id = oneOf(List.copyOf(undecided.keySet()));
      Line line = Objects.requireNonNull(undecided.remove(id));
      long attempt = attempts.get(id);
      if (random.nextInt(4) == 0) {
        cluster.transaction(
            new TransactionCommand.VoidTransaction(id, "", attempt, IssueScope.UNSTATED, false));
      } else if (cluster.propose(
              new TransactionCommand.Commit(
                  id, List.of(line.place()), attempt, IssueScope.UNSTATED))
          instanceof TransactionOutcome.TransactionStored(TransactionRecord committed, boolean _)) {
        TransactionItem item = committed.items().getFirst();
        recordDocument(
            line,
            item.early()
                ? item.numbers().range().first()
                : handOut(line, item.numbers().range().first()),
            "",
            id);
      } else {
        open(line, id); // It has expired.
      }
    }

    private void importOne(Line line, String ref) {
      long step = stepOf(line);
      long value = 1 + random.nextLong(cluster.mark(line) / step + 4) * step;
      Slot slot = new Slot(line, value);
      if (!handedOut.contains(slot)) {
        assertEquals(1, cluster.imported(line.namespace(), line.row(value, ref, "")).imported());
        recordDocument(line, handOut(line, value), ref, "");
      } else if (books.stream()
          .anyMatch(known -> slot.equals(new Slot(known.line(), known.value())))) {
        cluster.refused(
            RejectionReason.IMPORT_CONFLICT,
            cluster.importing(line.namespace(), List.of(line.row(value, ref, ""))));
      }
    }

    private void repeatOrCancel() {
      if (books.isEmpty()) {
        return;
      }
      Booking known = oneOf(books);
      if (!known.ref().isEmpty()) {
        cluster.granted(
            IdempotentOutcome.RefBound.class,
            new IdempotentCommand.CancelRef(
                known.line().name(), RequestHash.of(List.of(known.ref())), ""));
        assertEquals(known.value(), cluster.number(known.line(), known.ref()));
      } else if (!known.transaction().isEmpty()) {
        List<TransactionItem> items =
            cluster.transaction(TestCommands.cancelTransaction(known.transaction(), "")).items();
        assertEquals(
            List.of(known.value()),
            items.stream().map(item -> item.numbers().range().first()).toList());
      }
    }

    private void cancelByValue() {
      if (!books.isEmpty()) {
        Booking known = oneOf(books);
        cluster.granted(RegisterOutcome.Amended.class, known.line().cancel(known.value(), ""));
      }
    }

    private void explain(Line line) {
      long step = stepOf(line);
      long first = 1 + random.nextLong(cluster.mark(line) / step + 1) * step;
      cluster.propose(line.explain(first, first + random.nextInt(3) * step, "drafts"));
    }

    private void backUp() {
      cluster.backUp();
      LINES.forEach(line -> marksInBackup.put(line, cluster.mark(line)));
    }

    /** Restores with the tightest correct bounds, or with holds, and then imports the books. */
    private void restore() {
      Map<Line, Long> lostMarks = new HashMap<>();
      List<RestoreHistory.Bound> bounds = new ArrayList<>();
      for (Line line : LINES) {
        long mark = cluster.mark(line);
        lostMarks.put(line, mark);
        bounds.add(
            new RestoreHistory.Bound(
                RegisterCluster.pattern(line.namespace()),
                (mark - marksInBackup.getOrDefault(line, 0L)) / stepOf(line)));
      }
      List<String> holds = NAMESPACES.stream().filter(_ -> random.nextBoolean()).toList();
      cluster.restore(0, bounds, holds.toArray(String[]::new));
      if (random.nextBoolean()) {
        cluster.backUp();
        cluster.restore(random.nextInt(3), List.of());
      }
      undecided.clear();
      LINES.stream()
          .filter(line -> holds.contains(line.namespace()))
          .forEach(
              line -> cluster.refused(RejectionReason.NAMESPACE_HELD, cluster.bind(line, "new")));
      Collections.shuffle(books, random);
      for (String namespace : NAMESPACES) {
        List<ImportRow> rows =
            books.stream()
                .filter(row -> row.line().namespace().equals(namespace))
                .map(row -> row.line().row(row.value(), row.ref(), row.transaction()))
                .toList();
        cluster.granted(RegisterOutcome.Imported.class, cluster.importing(namespace, rows));
        assertEquals(
            new RegisterOutcome.Imported(0, rows.size(), 0, 0),
            cluster.propose(cluster.importing(namespace, rows)));
        List<ForeignValue> marks =
            lostMarks.entrySet().stream()
                .filter(lost ->
                    lost.getKey().namespace().equals(namespace)
                        && lost.getValue() > cluster.mark(lost.getKey()))
                .map(lost -> lost.getKey().value(lost.getValue() - stepOf(lost.getKey())))
                .toList();
        assertEquals(holds.contains(namespace), cluster.resume(namespace, marks));
      }
    }

    private void check() {
      List<Booking> registered = new ArrayList<>();
      for (Line line : LINES.stream().filter(each -> !each.namespace().equals(EXPIRING)).toList()) {
        for (Document document : cluster.documents(line.namespace())) {
          if (document.label().equals(line.label())
              && document.details().series().equals(line.series())) {
            for (int i = 0; i < document.count(); i++) {
              registered.add(
                  new Booking(
                      line, document.range().valueAt(i), document.ref(), document.transaction()));
            }
          }
        }
        checkAccounting(line);
        assertEquals(
            cluster.documents(line.namespace()).reversed(),
            cluster.newestFirst(line.namespace(), 7));
      }
      assertEquals(
          List.of(),
          registered.stream().filter(row -> !books.contains(row)).toList(),
          "not in the books");
      assertEquals(
          List.of(),
          books.stream().filter(row -> !registered.contains(row)).toList(),
          "not in the register");
      assertEquals(books.size(), registered.size());
    }

    /**
     * Each value below the mark is an issued document or lies in exactly one gap, and no other is.
     */
    private void checkAccounting(Line line) {
      NamespaceRecord namespace = cluster.namespace(line.namespace());
      long step = stepOf(line);
      cluster.read(view -> {
        LineKey key = Lines.key(view, namespace, line.series(), line.label());
        LineRecord stored = key == null ? null : view.table(LineRecord.TABLE).get(key);
        if (key == null || stored == null) {
          return false;
        }
        Map<Long, GapRecord.Cause> gaps = new HashMap<>();
        view.table(GapRecord.TABLE)
            .scanGroup(
                new RangeKey(key, 0),
                at -> at.line().equals(key),
                (at, gap) -> {
                  for (long value = at.first(); value < gap.end(); value += step) {
                    assertNull(gaps.put(value, gap.cause()), "gaps overlap at " + value);
                  }
                  return true;
                });
        for (long value = 1; value < stored.highWaterMark(); value += step) {
          Document document = Register.byValue(view, namespace, key, value);
          GapRecord.Cause gap = gaps.remove(value);
          String where = value + " of " + line;
          assertEquals(document != null && !document.cancelled(), gap == null, where);
          assertEquals(
              document != null && document.cancelled(), gap == GapRecord.Cause.CANCELLED, where);
        }
        assertEquals(Map.of(), gaps, "gaps above the mark");
        return true;
      });
    }

    private <T> T oneOf(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }
  }
}
