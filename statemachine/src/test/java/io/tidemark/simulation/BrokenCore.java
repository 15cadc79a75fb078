package io.tidemark.simulation;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Principal;
import io.tidemark.core.CompositeCommands;
import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.core.window.WorkerRecord;
import io.tidemark.period.Reset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Cores that each lack one rule. Each edits the tables so that the real core decides as it would
 * without that rule.
 */
final class BrokenCore {

  private BrokenCore() {}

  /** Accepts whatever window end the claimant expects. */
  static final Decider COMPARES_NO_WINDOW_END =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof WindowCommand.ExtendWindow extend
              && extend.expectedEndMillis() >= 0) {
            acceptProposed(tables, extend.owner(), envelope.nonce(), extend.expectedEndMillis());
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Counts a document for each replay. */
  static final Decider BILLS_REPLAYS =
      (tables, position, entry) -> {
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        long replays = replies.stream().map(Reply::outcome).filter(UsageLedger::isReplay).count();
        List<DailyUsage> days = DailyUsage.of(tables, TenantId.DEFAULT);
        if (!days.isEmpty()) {
          DailyUsage last = days.getLast();
          tables
              .table(DailyUsage.TABLE)
              .put(
                  new DailyUsage.Key(TenantId.DEFAULT, (int) (last.day() % DailyUsage.DAYS_KEPT)),
                  new DailyUsage(
                      last.day(),
                      last.documents() + replays,
                      last.imported(),
                      last.transactions()));
        }
        return replies;
      };

  /** Restarts a line whose mark is missing. */
  static final Decider RESTARTS_LINES =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof LineCommand.ReserveRange reserve) {
            NamespaceRecord namespace =
                tables
                    .table(NamespaceRecord.TABLE)
                    .get(new NamespaceKey(envelope.tenant(), reserve.namespace()));
            if (namespace != null) {
              resetIfMarkIsMissing(tables, namespace);
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Gives a restarted node its previous incarnation number. */
  static final Decider REUSES_INCARNATIONS =
      (tables, position, entry) -> {
        ClusterRecord cluster = tables.cluster();
        for (Envelope envelope : entry.envelopes()) {
          IncarnationNumber last = cluster.current().get(envelope.proposer());
          if (last != null
              && envelope.command() instanceof IncarnationCommand.RegisterIncarnation) {
            tables.putCluster(
                changed(cluster, last.value(), cluster.clockMillis(), cluster.current()));
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Reassigns a worker number before its window has ended. */
  static final Decider HANDS_WORKERS_OVER_EARLY =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof WindowCommand.ClaimWorker) {
            endWindowsNow(tables, envelope.incarnation());
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Doesn't check whether a release is older than the claim that it would undo. */
  static final Decider ACCEPTS_LATE_RELEASES =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof WindowCommand.ReleaseWorker release) {
            WorkerRecord worker = tables.table(WorkerRecord.TABLE).get(release.worker());
            if (worker != null) {
              tables
                  .table(WorkerRecord.TABLE)
                  .put(
                      release.worker(),
                      new WorkerRecord(worker.owner(), worker.node(), worker.window(), 0, null));
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Uses the period bounds of the latest proposer instead of the stored ones. */
  static final Decider ACCEPTS_PROPOSED_PERIODS =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof LineCommand.ReserveRange reserve) {
            LineKey key = lineOf(tables, envelope, reserve);
            LineRecord line = key == null ? null : tables.table(LineRecord.TABLE).get(key);
            if (key != null && line != null && !reserve.period().equals(TimeWindow.EMPTY)) {
              tables
                  .table(LineRecord.TABLE)
                  .put(
                      key,
                      new LineRecord(
                          line.highWaterMark(),
                          line.reservedTotal(),
                          line.rangesKept(),
                          line.raiseNonce(),
                          line.raiseIncarnation(),
                          reserve.period()));
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Deletes a closed period together with its mark, so that it can reopen. */
  static final Decider DELETES_CLOSED_LINES =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof LineCommand.ReserveRange reserve) {
            LineKey key = lineOf(tables, envelope, reserve);
            LineRecord line = key == null ? null : tables.table(LineRecord.TABLE).get(key);
            if (key != null
                && line != null
                && !key.label().equals(PeriodLabel.NONE)
                && line.period().endMillis() <= tables.cluster().replicatedTimeMillis()) {
              deleteLine(tables, key);
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Assumes that the node has checked the key, although it may have been revoked since. */
  static final Decider TRUSTS_THE_NODE =
      (tables, position, entry) -> {
        List<AccessKeyId> roots = AccessRecord.of(tables).roots();
        return Decider.REAL.apply(
            tables,
            position,
            roots.isEmpty()
                ? entry
                : new Entry(
                    entry.envelopes().stream()
                        .map(envelope -> byRoot(envelope, Principal.of(roots.getFirst())))
                        .toList(),
                    entry.clockMillis(),
                    entry.leadMillis()));
      };

  private static Envelope byRoot(Envelope envelope, Principal root) {
    return new Principal(envelope.principal()).key().isEmpty()
        ? envelope
        : new Envelope(
            envelope.proposer(),
            envelope.incarnation(),
            envelope.clockMillis(),
            envelope.nonce(),
            envelope.tenant(),
            root.text(),
            envelope.requestId(),
            envelope.featureLevel(),
            envelope.command());
  }

  /** Deletes idempotency records before their retention has passed. */
  static final Decider DELETES_IDEMPOTENCY_RECORDS_EARLY =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof IdempotentCommand.Execute execute) {
            tables
                .table(IdempotencyIndex.REQUESTS)
                .delete(new IdempotencyRecordKey(envelope.tenant(), execute.request()));
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Expires a transaction as soon as any node's clock passes its deadline. */
  static final Decider EXPIRES_BY_ONE_CLOCK =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof TransactionCommand command) {
            TransactionKey key = new TransactionKey(envelope.tenant(), command.id());
            TransactionRecord open = tables.table(TransactionRecord.TABLE).get(key);
            if (open != null && open.stateAt(envelope.clockMillis()) != open.state()) {
              endNow(tables, key, open);
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  private static void endNow(Tables tables, TransactionKey key, TransactionRecord open) {
    TransactionRecord over =
        new TransactionRecord(
            open.id(),
            open.state(),
            open.items(),
            new Opening(
                open.opening().ref(), open.opening().millis(), Origin.impliedBy(open.items())),
            0,
            new Ending(open.ending().millis(), open.ending().reason(), open.ending().by(), null),
            open.saga(),
            List.of());
    tables.table(TransactionRecord.TABLE).put(key, over);
    tables
        .table(TransactionDeadline.TABLE)
        .delete(new TransactionDeadline(false, open.endMillis(), key));
    tables.table(TransactionDeadline.TABLE).put(new TransactionDeadline(false, 0, key), OneRow.KEY);
  }

  /** Records no gap for the numbers of a voided transaction. */
  static final Decider RECORDS_NO_GAP =
      (tables, position, entry) -> {
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        List<RangeKey> voided = new ArrayList<>();
        tables
            .table(GapRecord.TABLE)
            .scanAll((key, gap) -> gap.cause() != GapRecord.Cause.VOIDED || voided.add(key));
        voided.forEach(tables.table(GapRecord.TABLE)::delete);
        return replies;
      };

  /** Grants a lease to the latest requester, even while it is held. */
  static final Decider ENDS_LEASES_EARLY =
      (tables, position, entry) -> {
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof LeaseCommand.Acquire acquire) {
            NamespaceKey key = new NamespaceKey(envelope.tenant(), acquire.lease());
            LeaseRecord held = tables.table(LeaseRecord.TABLE).get(key);
            if (held != null && !held.holder().equals(acquire.holder())) {
              LeaseRecord ended = new LeaseRecord(held.holder(), held.token(), 0);
              tables.table(LeaseRecord.TABLE).put(key, ended);
              tables.table(LeaseEnd.TABLE).delete(new LeaseEnd(held.endMillis(), key));
              tables.table(LeaseEnd.TABLE).put(new LeaseEnd(0, key), OneRow.KEY);
            }
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Discards the time up to which the previous holder of a worker number may have issued IDs. */
  static final Decider REUSES_POOL_NUMBERS =
      (tables, position, entry) -> {
        List<PoolNumberKey> numbers = new ArrayList<>();
        tables.table(PoolNumberRecord.TABLE).scanAll((key, number) -> numbers.add(key));
        for (PoolNumberKey key : numbers) {
          PoolNumberRecord number = tables.table(PoolNumberRecord.TABLE).get(key);
          if (number != null) {
            TimeWindow none = new TimeWindow(0, 0);
            tables
                .table(PoolNumberRecord.TABLE)
                .put(key, new PoolNumberRecord(number.holder(), none, number.token()));
          }
        }
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Drops the last event of some entries. */
  static final Decider DROPS_EVENTS =
      (tables, position, entry) -> {
        EventHead before = EventHead.of(tables);
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        if (EventHead.of(tables).next() == before.next() + 1 && position.index() % 5 == 0) {
          tables.table(EventRecord.TABLE).delete(before.next());
          tables.table(EventHead.TABLE).put(OneRow.KEY, before);
        }
        return replies;
      };

  /** Doesn't roll back the writes of a rejected command. */
  static final Decider SKIPS_ROLLBACK = CompositeCommands::applyWithoutUndo;

  /** Keeps a period open for the longest time that any rule allows, ignoring its own rule. */
  static final Decider KEEPS_PERIODS_OPEN =
      (tables, position, entry) -> {
        Map<NamespaceKey, NamespaceRule> rules = new HashMap<>();
        for (Envelope envelope : entry.envelopes()) {
          if (envelope.command() instanceof LineCommand.ReserveRange reserve) {
            NamespaceKey key = new NamespaceKey(envelope.tenant(), reserve.namespace());
            NamespaceRecord namespace = tables.table(NamespaceRecord.TABLE).get(key);
            SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
            if (namespace != null && rule != null && rule.periods().reset() != Reset.NONE) {
              rules.putIfAbsent(key, namespace.rule());
              NamespaceRule open = NamespaceRule.of(rule.withLate(SequenceRule.LATE_MILLIS_MAX));
              tables.table(NamespaceRecord.TABLE).put(key, withRule(namespace, open));
            }
          }
        }
        List<Reply> replies = Decider.REAL.apply(tables, position, entry);
        rules.forEach((key, rule) -> {
          NamespaceRecord after = tables.table(NamespaceRecord.TABLE).get(key);
          if (after != null) {
            tables.table(NamespaceRecord.TABLE).put(key, withRule(after, rule));
          }
        });
        return replies;
      };

  /**
   * Lets a node with a slow clock continue in a past period, as if that period had been requested.
   */
  static final Decider TREATS_ALL_REQUESTS_AS_LATE =
      (tables, position, entry) ->
          Decider.REAL.apply(
              tables,
              position,
              new Entry(
                  entry.envelopes().stream().map(BrokenCore::asLateRequest).toList(),
                  entry.clockMillis(),
                  entry.leadMillis()));

  private static Envelope asLateRequest(Envelope envelope) {
    return envelope.command() instanceof LineCommand.ReserveRange reserve
            && !reserve.period().equals(TimeWindow.EMPTY)
        ? new Envelope(
            envelope.proposer(),
            envelope.incarnation(),
            envelope.clockMillis(),
            envelope.nonce(),
            envelope.tenant(),
            envelope.principal(),
            envelope.requestId(),
            envelope.featureLevel(),
            TestCommands.reserveRange(
                reserve.namespace(),
                reserve.generation(),
                reserve.label(),
                reserve.countMin(),
                reserve.countWanted(),
                reserve.period(),
                true))
        : envelope;
  }

  private static NamespaceRecord withRule(NamespaceRecord namespace, NamespaceRule rule) {
    return new NamespaceRecord(
        namespace.tenant(),
        namespace.name(),
        namespace.number(),
        namespace.generation(),
        rule,
        new PastUse(
            namespace.pastUse().reserved(),
            namespace.pastUse().closedMillis(),
            namespace.pastUse().neverIssued(),
            List.of()),
        namespace.deleted(),
        namespace.lastChange(),
        namespace.changedMillis());
  }

  static @Nullable LineKey lineOf(
      Tables tables, Envelope envelope, LineCommand.ReserveRange reserve) {
    NamespaceRecord namespace =
        tables
            .table(NamespaceRecord.TABLE)
            .get(new NamespaceKey(envelope.tenant(), reserve.namespace()));
    return namespace == null
        ? null
        : new LineKey(namespace.tenant(), namespace.number(), reserve.label());
  }

  private static void deleteLine(Tables tables, LineKey line) {
    List<RangeKey> ranges = new ArrayList<>();
    tables
        .table(RangeRecord.TABLE)
        .scan(new RangeKey(line, 0), (key, range) -> key.line().equals(line) && ranges.add(key));
    ranges.forEach(tables.table(RangeRecord.TABLE)::delete);
    tables.table(LineRecord.TABLE).delete(line);
  }

  /** Serves a superseded incarnation as if it were the current one. */
  static final Decider SERVES_THE_SUPERSEDED =
      (tables, position, entry) -> {
        SortedMap<NodeName, IncarnationNumber> everyone = new TreeMap<>(tables.cluster().current());
        List<Reply> replies = new ArrayList<>();
        for (Envelope envelope : entry.envelopes()) {
          if (!(envelope.command() instanceof IncarnationCommand.RegisterIncarnation)) {
            everyone.put(envelope.proposer(), envelope.incarnation());
          }
        }
        ClusterRecord before = tables.cluster();
        tables.putCluster(
            changed(before, before.nextIncarnation(), before.clockMillis(), everyone));
        replies.addAll(Decider.REAL.apply(tables, position, entry));
        ClusterRecord after = tables.cluster();
        SortedMap<NodeName, IncarnationNumber> latest = new TreeMap<>(after.current());
        before
            .current()
            .forEach(
                (node, number) -> latest.merge(node, number, (a, b) -> a.compareTo(b) > 0 ? a : b));
        tables.putCluster(changed(after, after.nextIncarnation(), after.clockMillis(), latest));
        return replies;
      };

  /** Uses the proposer's clock as replicated time. */
  static final Decider TRUSTS_ONE_CLOCK =
      (tables, position, entry) -> {
        ClusterRecord cluster = tables.cluster();
        SortedMap<NodeName, Long> clocks = new TreeMap<>(cluster.clockMillis());
        for (Envelope envelope : entry.envelopes()) {
          cluster.voters().forEach(voter -> clocks.put(voter, envelope.clockMillis()));
        }
        tables.putCluster(changed(cluster, cluster.nextIncarnation(), clocks, cluster.current()));
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Treats every step of replicated time like the first after a restore, which has no limit. */
  static final Decider FOLLOWS_ANY_JUMP =
      (tables, position, entry) -> {
        TimeStepRecord.restore(tables);
        return Decider.REAL.apply(tables, position, entry);
      };

  /** Takes every jump of the clocks for an outage. */
  static final Decider IGNORES_LEADS =
      (tables, position, entry) ->
          Decider.REAL.apply(tables, position, new Entry(entry.envelopes(), entry.clockMillis()));

  private static void acceptProposed(
      Tables tables, WindowOwner owner, long nonce, long expectedEnd) {
    switch (owner) {
      case WindowOwner.TimeLine(IncarnationNumber number) -> {
        IncarnationRecord stored = tables.table(IncarnationRecord.TABLE).get(number);
        if (stored != null && stored.windowNonce() != nonce) {
          tables
              .table(IncarnationRecord.TABLE)
              .put(
                  number,
                  new IncarnationRecord(
                      stored.node(),
                      stored.registeredMillis(),
                      stored.processNonce(),
                      endingAt(stored.window(), expectedEnd),
                      0,
                      stored.knownLevel()));
        }
      }
      case WindowOwner.Worker(WorkerKey key) -> {
        WorkerRecord stored = tables.table(WorkerRecord.TABLE).get(key);
        if (stored != null && stored.windowNonce() != nonce) {
          tables
              .table(WorkerRecord.TABLE)
              .put(
                  key,
                  new WorkerRecord(
                      stored.owner(),
                      stored.node(),
                      endingAt(stored.window(), expectedEnd),
                      0,
                      null));
        }
      }
    }
  }

  private static void resetIfMarkIsMissing(Tables tables, NamespaceRecord namespace) {
    LineKey line = new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE);
    if (tables.table(LineRecord.TABLE).get(line) != null || !namespace.pastUse().reserved()) {
      return;
    }
    List<RangeKey> ranges = new ArrayList<>();
    tables
        .table(RangeRecord.TABLE)
        .scan(new RangeKey(line, 0), (key, range) -> key.line().equals(line) && ranges.add(key));
    ranges.forEach(tables.table(RangeRecord.TABLE)::delete);
    tables
        .table(NamespaceRecord.TABLE)
        .put(
            namespace.key(),
            new NamespaceRecord(
                namespace.tenant(),
                namespace.name(),
                namespace.number(),
                namespace.generation(),
                namespace.rule(),
                new PastUse(
                    false,
                    namespace.pastUse().closedMillis(),
                    namespace.pastUse().neverIssued(),
                    List.of()),
                namespace.deleted(),
                namespace.lastChange(),
                namespace.changedMillis()));
  }

  private static void endWindowsNow(Tables tables, IncarnationNumber claimant) {
    long now = tables.cluster().replicatedTimeMillis();
    List<WorkerKey> keys = new ArrayList<>();
    tables
        .table(WorkerRecord.TABLE)
        .scan(
            SimulatedStore.FIRST_WORKER,
            (key, worker) -> worker.owner().equals(claimant) || keys.add(key));
    for (WorkerKey key : keys) {
      WorkerRecord worker = tables.table(WorkerRecord.TABLE).get(key);
      if (worker != null && worker.window().endMillis() > now) {
        tables
            .table(WorkerRecord.TABLE)
            .put(
                key,
                new WorkerRecord(
                    worker.owner(), worker.node(), endingAt(worker.window(), now), 0, null));
      }
    }
  }

  private static TimeWindow endingAt(TimeWindow window, long endMillis) {
    return new TimeWindow(Math.min(window.startMillis(), endMillis), endMillis);
  }

  private static ClusterRecord changed(
      ClusterRecord cluster,
      long nextIncarnation,
      SortedMap<NodeName, Long> clockMillis,
      SortedMap<NodeName, IncarnationNumber> current) {
    return new ClusterRecord(
        cluster.clusterId(),
        cluster.epoch(),
        cluster.featureLevel(),
        cluster.applied(),
        cluster.replicatedTimeMillis(),
        nextIncarnation,
        cluster.nextNamespaceNumber(),
        cluster.rows(),
        cluster.rowsMax(),
        cluster.members(),
        clockMillis,
        current,
        cluster.secret(),
        cluster.lineage(),
        EpochFloor.NONE);
  }
}
