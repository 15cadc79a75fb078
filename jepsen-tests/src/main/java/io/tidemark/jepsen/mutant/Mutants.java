package io.tidemark.jepsen.mutant;

import io.tidemark.jepsen.mutant.Mutant.Edit;
import java.util.List;
import java.util.stream.Stream;

/** All broken builds. */
public final class Mutants {
  private static final String CORE = "statemachine/src/main/java/io/tidemark/core/";
  private static final String NODE = "node/src/main/java/io/tidemark/node/";
  private static final String ISSUE = NODE + "issue/";

  private Mutants() {}

  public static List<String> names() {
    return all().stream().map(Mutant::name).toList();
  }

  static List<Mutant> all() {
    return Stream.of(
            general(),
            CounterMutants.all(),
            OldDataMutants.all(),
            HistoryMutants.all(),
            RegisterMutants.all(),
            IssuerMutants.all(),
            ArchiveMutants.all())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Mutant> general() {
    return List.of(
        new Mutant(
            "publish-before-commit",
            "ranges",
            List.of(),
            "unique",
            true,
            List.of(
                new Edit(
                    ISSUE + "sequence/RangeGenerator.java",
                    """
                        return context
                            .proposer()
                            .propose(command, RequestContext.ofNode(namespace.tenant()))
                            .thenApply(proposal -> {
                              ReservationResult.countIfLost(context, proposal, wanted);
                              return conclude(proposal, line, countMin);
                            });
                    """,
                    """
                        LineKey key = new LineKey(namespace.tenant(), namespace.number(), line.label());
                        long mark = Math.max(rule.start(), context.applied().highWaterMark(key));
                        IdRange hoped = new IdRange(mark, mark + wanted * rule.step(), rule.step());
                        line.pool().add(new RangeHolding(hoped, 1, line.label()));
                        return context
                            .proposer()
                            .propose(command, RequestContext.ofNode(namespace.tenant()))
                            .thenApply(proposal -> new ReservationResult.Held());
                    """),
                new Edit(
                    ISSUE + "sequence/RangeGenerator.java",
                    "import io.tidemark.core.line.LineCommand;",
                    "import io.tidemark.core.line.LineCommand;\n"
                        + "import io.tidemark.core.value.IdRange;"))),
        new Mutant(
            "member-counted-twice",
            "monotonic",
            List.of("dns-to-member"),
            "unique",
            false,
            5,
            List.of(
                new Edit(
                    NODE + "cluster/exchange/PeerId.java",
                    "return node.equals(other.node)",
                    "return true"))),
        new Mutant(
            "revoked-key-remembered",
            "keys",
            List.of(),
            "revoked",
            true,
            List.of(
                new Edit(
                    NODE + "issuer/feed/StateChange.java",
                    "when changed.affectsAuthorization()",
                    "when changed instanceof AccessOutcome.AccessSet"))),
        new Mutant(
            "request-not-remembered",
            "documents",
            List.of(),
            "one-number",
            true,
            List.of(
                new Edit(
                    CORE + "state/EntryIdempotencyRecords.java",
                    "last = added.put(key, record);",
                    "last = added.get(key);"))),
        new Mutant(
            "attempt-ignored",
            "documents",
            List.of(),
            "one-number",
            true,
            List.of(
                new Edit(
                    "http-api/src/main/java/io/tidemark/http/api/transaction/AttemptRequest.java",
                    "Long.parseLong(attempt);",
                    "TransactionAttempts.NONE;"))),
        new Mutant(
            "number-told-before-the-commit",
            "documents",
            List.of(),
            "one-number",
            false,
            List.of(
                new Edit(
                    CORE + "transaction/TransactionRules.java",
                    "if (known.state() == TransactionState.COMMITTED) {\n"
                        + "      return new TransactionOutcome.TransactionStored(known, true);",
                    "if (!known.items().isEmpty()) {\n"
                        + "      return new TransactionOutcome.TransactionStored(known, true);"))),
        new Mutant(
            "lease-passed-on-with-its-token",
            "leases",
            List.of(),
            "fenced",
            true,
            List.of(
                new Edit(
                    CORE + "lease/LeaseRules.java",
                    "held == null ? nextToken(transition, last)",
                    "last == 0 ? nextToken(transition, last)"))),
        new Mutant(
            "outside-number-passed-on-within-its-window",
            "leases",
            List.of(),
            "unique",
            true,
            List.of(
                new Edit(
                    CORE + "lease/PoolRules.java",
                    "if (end <= now && end < freeSince[0]) {",
                    "if (end < freeSince[0]) {"),
                new Edit(
                    CORE + "lease/PoolRules.java",
                    "fullSecond(Math.max(lastEnd, floor))",
                    "fullSecond(floor)"))),
        new Mutant(
            "both-ends-of-a-half-open-range",
            "ranges",
            List.of(),
            "unique",
            true,
            List.of(
                new Edit(
                    ISSUE + "sequence/RangeGenerator.java",
                    "reserved.range(), reserved.namespaceNumber()",
                    "new io.tidemark.core.value.IdRange(reserved.range().first(),"
                        + " reserved.range().end() + reserved.range().step(),"
                        + " reserved.range().step()), reserved.namespaceNumber()"))),
        new Mutant(
            "mark-one-short",
            "ranges",
            List.of(),
            "unique",
            true,
            List.of(
                new Edit(
                    CORE + "line/LineRules.java",
                    "range.end(),\n            line.reservedTotal() + count,",
                    "range.end() - (count > 1 ? rule.step() : 0),\n"
                        + "            line.reservedTotal() + count,"))),
        new Mutant(
            "monotonic-from-a-prefetched-range",
            "monotonic",
            List.of(),
            "monotonic",
            true,
            List.of(
                new Edit(
                    ISSUE + "IdGenerators.java",
                    "new MonotonicGenerator(namespace, rule, calendar.get(), context, busy)",
                    "new RangeGenerator(namespace, rule, calendar.get(), context)"))),
        new Mutant(
            "raft-call-id-used-twice",
            "monotonic",
            List.of(),
            "unique",
            false,
            List.of(
                new Edit(
                    NODE + "cluster/member/Division.java",
                    ".setCallId(nextCallId.getAndIncrement())",
                    ".setCallId(nextCallId.get() > 100 && nextCallId.get() % 5 == 0 ?"
                        + " nextCallId.getAndIncrement() - 1 : nextCallId.getAndIncrement())"),
                new Edit(
                    NODE + "log/Proposer.java",
                    "reply == null || !reply.incarnation().equals(as) || reply.nonce() !="
                        + " pending.nonce",
                    "reply == null"))),
        new Mutant(
            "local-reads-called-linearizable",
            "namespaces",
            List.of("isolate-follower", "isolate-leader"),
            "linearizable",
            false,
            List.of(
                new Edit(
                    NODE + "namespace/Consistency.java",
                    "if (this == LINEARIZABLE) {",
                    "if (false) {"))),
        new Mutant(
            "incarnation-number-used-again",
            "ranges",
            List.of("kill-follower", "kill-leader"),
            "accounting",
            false,
            List.of(
                new Edit(
                    CORE + "incarnation/IncarnationRules.java",
                    "IncarnationNumber number = transition.takeIncarnation();",
                    "IncarnationNumber number = known.isEmpty() ? transition.takeIncarnation() :"
                        + " known.getLast();"))),
        new Mutant(
            "rejected-window-used-anyway",
            "unique-ids",
            List.of("clock-ahead"),
            "stamps",
            false,
            List.of(
                new Edit(
                    ISSUE + "period/PeriodClock.java",
                    "return millis - majority > trustMillis(seen, nowNanos) ? majority : millis;",
                    "return millis;"),
                new Edit(
                    ISSUE + "window/WindowLine.java",
                    "CompletableFuture<ReservationResult> refused =",
                    """
                    if (outcome instanceof Outcome.Rejected) {
                          long now = context.wall().millis();
                          publish(worker, new TimeWindow(now, now + 5_000), expiryNanos);
                          return CompletableFuture.completedFuture(new ReservationResult.Held());
                        }
                        CompletableFuture<ReservationResult> refused =\
                    """))),
        new Mutant(
            "worker-passed-on-within-its-window",
            "unique-ids",
            List.of("kill-follower", "kill-leader"),
            "unique",
            false,
            List.of(
                new Edit(
                    CORE + "window/WorkerChoice.java",
                    "return lowestUnused < workerClass.size() ? new WorkerKey(workerClass,"
                        + " lowestUnused) : earliest;",
                    "return new WorkerKey(workerClass, 0);"),
                new Edit(
                    CORE + "window/WorkerChoice.java",
                    "if (sameNode != null) {\n      return sameNode;",
                    "if (sameNode != null) {\n      return new WorkerKey(workerClass, 0);"),
                new Edit(
                    CORE + "window/WindowRules.java",
                    "Math.max(last.endMillis(), floor),\n            command.windowEndMillis()",
                    "Math.min(last.endMillis(), floor),\n            command.windowEndMillis()"))),
        new Mutant(
            "stuck-connection-kept",
            "unique-ids",
            List.of("stuck-follower"),
            "availability",
            false,
            List.of(
                new Edit(
                    NODE + "cluster/watch/ConnectionWatch.java",
                    "raft.reconnect(peer);",
                    "LOG.info(\"kept\");"))),
        new Mutant(
            "restore-without-raise",
            "unique-ids",
            List.of("restore-backup"),
            "unique",
            false,
            List.of(
                new Edit(
                    CORE + "restore/LineRestoration.java",
                    "rule.skip(line.highWaterMark(), skipped)",
                    "line.highWaterMark()"))),
        new Mutant(
            "lines-missing-from-a-snapshot-begin-anew",
            "ranges",
            List.of("behind-purged-log", "kill-all"),
            "unique",
            false,
            List.of(
                new Edit(
                    "statemachine/src/main/java/io/tidemark/snapshot/SnapshotLoad.java",
                    "batch.add(section.put(key, record));",
                    "if (section.tag() == 2 || section.tag() == 3) {\n      return;\n    }\n"
                        + "    batch.add(section.put(key, record));"),
                new Edit(
                    CORE + "line/LineRules.java",
                    "if (line == null && (begun || RangeHistory.isKept(",
                    "if (line == null && (RangeHistory.isKept("))),
        new Mutant(
            "range-kept-over-a-restart",
            "ranges",
            List.of("kill-follower", "kill-leader"),
            "unique",
            false,
            List.of(
                new Edit(
                    ISSUE + "sequence/RangeGenerator.java",
                    "      line.granted(reserved.period());\n",
                    """
                          line.granted(reserved.period());
                          try {
                            // Only the first range, because the latest may still be unused.
                            if (!java.nio.file.Files.exists(kept())) {
                              java.nio.file.Files.writeString(
                                  kept(), reserved.range().first() + " " + reserved.range().end());
                            }
                          } catch (java.io.IOException e) {
                            throw new java.io.UncheckedIOException(e);
                          }
                    """),
                new Edit(
                    ISSUE + "sequence/RangeGenerator.java",
                    "  @Override\n  public Kind kind() {",
                    """
                      private java.nio.file.Path kept() {
                        String[] words = ProcessHandle.current().info().arguments().orElseThrow();
                        int at = java.util.Arrays.asList(words).indexOf("--data-dir");
                        return java.nio.file.Path.of(words[at + 1])
                            .resolveSibling("kept-" + namespace.name());
                      }

                      private void takeUpWhatWasKept() {
                        if (java.nio.file.Files.exists(kept())) {
                          try {
                            String[] ends = java.nio.file.Files.readString(kept()).split(" ");
                            java.nio.file.Files.delete(kept());
                            OpenLine line = lines.current();
                            line.pool()
                                .add(
                                    new RangeHolding(
                                        new io.tidemark.core.value.IdRange(
                                            Long.parseLong(ends[0]),
                                            Long.parseLong(ends[1]),
                                            rule.step()),
                                        1,
                                        line.label()));
                          } catch (java.io.IOException e) {
                            throw new java.io.UncheckedIOException(e);
                          }
                        }
                      }

                      @Override
                      public Kind kind() {\
                    """),
                new Edit(
                    ISSUE + "sequence/RangeGenerator.java",
                    "span -> new OpenLine(span, rule.start(), this::seal));",
                    "span -> new OpenLine(span, rule.start(), this::seal));"
                        + " takeUpWhatWasKept();"))));
  }
}
