package io.tidemark.core.register;

import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionEnds;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Deletes expired documents, a bounded number per command. Readers and rules ignore an expired
 * document anyway, so the pace decides only when its space is freed.
 */
public final class RetentionSweep {

  /** Where each sweep continues. A namespace has one row while it has a retention. */
  public static final TableId<SweepKey, Position> QUEUE =
      new TableId<>("retention_sweeps", 52, FeatureLevel.RETENTION, TableId.SHARED);

  /** The namespaces that are in the queue. */
  public static final TableId<NamespaceKey, OneRow> QUEUED =
      new TableId<>("retention_queued", 54, FeatureLevel.RETENTION, TableId.SHARED);

  private static final int ROWS_MAX = 500;
  private static final int NAMESPACES_MAX = 20;

  /** One in this many commands that can add a document sweeps, so that deletion outpaces growth. */
  private static final int COMMANDS_PER_SWEEP = 128;

  /** The pause after a namespace had nothing more to delete. */
  private static final long PAUSE_MILLIS = 3_600_000;

  private final Transition transition;
  private final List<Document> expired = new ArrayList<>();
  private int rowsLeft = ROWS_MAX;

  /** Where the current namespace's scan stopped; null if it reached the end. */
  private @Nullable Position stoppedAt;

  private RetentionSweep(Transition transition) {
    this.transition = transition;
  }

  /** Queues a namespace that has been given a retention. */
  public static void ruleChanged(Transition transition, NamespaceRecord namespace) {
    if (namespace.rule().retentionMillis() > 0
        && transition.view().table(QUEUED).get(namespace.key()) == null) {
      transition.put(QUEUED, namespace.key(), OneRow.KEY);
      transition.put(
          QUEUE, new SweepKey(transition.replicatedTimeMillis(), namespace.key()), Position.START);
    }
  }

  /** Sweeps if it is this command's turn. A proposer's nonces are consecutive. */
  public static void occasionally(Transition transition, Envelope envelope) {
    if (envelope.nonce() % COMMANDS_PER_SWEEP == 0) {
      run(transition);
    }
  }

  /** Sweeps the namespaces that are due. */
  public static void run(Transition transition) {
    if (transition.featureLevel() < FeatureLevel.RETENTION) {
      return;
    }
    long now = transition.replicatedTimeMillis();
    List<Map.Entry<SweepKey, Position>> due = new ArrayList<>();
    transition
        .view()
        .table(QUEUE)
        .scanAll((key, from) ->
            key.dueMillis() <= now && due.add(Map.entry(key, from)) && due.size() < NAMESPACES_MAX);
    RetentionSweep sweep = new RetentionSweep(transition);
    for (Map.Entry<SweepKey, Position> next : due) {
      if (sweep.rowsLeft > 0) {
        transition.delete(QUEUE, next.getKey(), next.getValue());
        sweep.sweep(next.getKey().namespace(), next.getValue());
      }
    }
  }

  private void sweep(NamespaceKey key, Position from) {
    NamespaceRecord namespace = transition.view().table(NamespaceRecord.TABLE).get(key);
    if (namespace == null
        || namespace.rule().retentionMillis() == 0
        || DeletedTenant.isPermanent(transition.view(), key.tenant())) {
      transition.delete(QUEUED, key);
      return;
    }
    boolean inOrder = DocumentIndex.covers(namespace);
    Position next = inOrder ? collectInOrder(namespace, from) : collectByValue(namespace, from);
    for (Document document : expired) {
      RefKey ref = document.key();
      if (ref != null) {
        RefRecords.delete(transition, namespace, ref);
      }
      if (!document.transaction().isEmpty()) {
        TransactionEnds.deleteIfExpired(
            transition, new TransactionKey(key.tenant(), document.transaction()));
      }
    }
    expired.clear();
    long now = transition.replicatedTimeMillis();
    transition.put(QUEUE, new SweepKey(rowsLeft > 0 ? now + PAUSE_MILLIS : now, key), next);
  }

  /** The order of issue is also the order of expiry. Returns where to continue. */
  private Position collectInOrder(NamespaceRecord namespace, Position from) {
    stoppedAt = null;
    new RegisterScan(transition.view(), namespace)
        .inOrder(from, (position, document) -> collect(namespace, position, document));
    return Objects.requireNonNullElse(stoppedAt, from);
  }

  /**
   * Each line's oldest documents come first, but any line can have some. Returns where to continue.
   */
  private Position collectByValue(NamespaceRecord namespace, Position from) {
    Position next = from;
    while (true) {
      stoppedAt = null;
      new RegisterScan(transition.view(), namespace)
          .byValue(
              namespace.number(),
              null,
              next,
              (position, document) -> collect(namespace, position, document));
      Position stop = stoppedAt;
      if (stop == null) {
        return Position.START;
      }
      if (rowsLeft <= 0) {
        return stop;
      }
      next = new Position(stop.label(), Long.MAX_VALUE);
    }
  }

  private boolean collect(
      NamespaceRecord namespace, Position position, @Nullable Document document) {
    if (--rowsLeft <= 0
        || (document != null
            && !namespace.hasExpired(
                transition.view(), document.issuedMillis(), transition.replicatedTimeMillis()))) {
      stoppedAt = position;
      return false;
    }
    if (document != null) {
      expired.add(document);
    }
    return true;
  }
}
