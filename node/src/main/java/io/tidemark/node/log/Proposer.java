package io.tidemark.node.log;

import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.Submission.Committed;
import io.tidemark.node.service.request.RequestContext;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps commands in envelopes and batches the commands of all threads into log entries. {@link
 * BatchPace} decides when a batch is sent.
 *
 * <ol>
 *   <li>A command is submitted at most once; there are no hidden retries.
 *   <li>An outcome is returned only if its reply echoes the command's incarnation and nonce.
 *   <li>At most {@code entriesInFlightMax} entries are in flight unless they wait for the archive,
 *       and at most {@code queuedCommandsMax} commands are queued.
 *   <li>The node halts when a reply says that this process is superseded.
 *   <li>Until the process is registered, only its registration is proposed. Any other command would
 *       be treated as coming from a superseded process.
 * </ol>
 *
 * <p>Thread-safe. Proposing never blocks. Futures complete on the log's threads.
 */
public final class Proposer {

  private static final Logger LOG = LoggerFactory.getLogger(Proposer.class);

  /** The limit on entries in flight while the log holds their replies. */
  private static final int HELD_ENTRIES_MAX = 64;

  private final LogWriter log;
  private final NodeName self;
  private final InstantSource wall;
  private final NodeLimits limits;
  private final FaultHandler faults;
  private final AtomicLong nonces;
  private final BatchTimer timer;
  private final Object lock = new Object();
  private final ArrayDeque<Pending> queue = new ArrayDeque<>();
  private long queuedWeight;
  private final BatchPace pace = new BatchPace();

  /** Completes when the batch that is waiting is sent; null if no timer runs. */
  private @Nullable CompletableFuture<Boolean> waiting;

  private long batchesSent;

  /** Whether the queued commands have waited long enough. */
  private boolean overdue;

  private boolean flushing;
  private boolean closed;
  private volatile IncarnationNumber incarnation = IncarnationNumber.NONE;
  private volatile long lastDecidedMillis;
  private volatile @Nullable Timing timing;

  private record Timing(LongSupplier nanos, LongConsumer durations) {}

  /**
   * Creates a proposer for a process that is not registered yet.
   *
   * @param firstNonce a random number; later nonces count up from it
   */
  public Proposer(
      LogWriter log,
      NodeName self,
      InstantSource wall,
      NodeLimits limits,
      FaultHandler faults,
      long firstNonce,
      BatchTimer timer) {
    this.log = log;
    this.self = self;
    this.wall = wall;
    this.limits = limits;
    this.faults = faults;
    this.timer = timer;
    this.nonces = new AtomicLong(firstNonce);
  }

  /** Reports how many nanoseconds each further proposal takes, whatever its result. */
  public void reportDurations(LongSupplier nanos, LongConsumer durations) {
    timing = new Timing(nanos, durations);
  }

  /** Sets the incarnation for all further proposals. */
  public void register(IncarnationNumber number) {
    incarnation = number;
  }

  /** Returns this process's incarnation; {@link IncarnationNumber#NONE} until it is registered. */
  public IncarnationNumber incarnation() {
    return incarnation;
  }

  /** Returns this node's clock reading in the most recently decided entry; 0 if there is none. */
  public long lastDecidedMillis() {
    return lastDecidedMillis;
  }

  /** Returns a nonce that is unique within this process and never 0. */
  public long nextNonce() {
    long nonce = nonces.incrementAndGet();
    return nonce == 0 ? nextNonce() : nonce;
  }

  /** Proposes a command with a new nonce. */
  public CompletableFuture<Proposal> propose(Command command, RequestContext context) {
    return propose(command, nextNonce(), context);
  }

  /**
   * Proposes a command.
   *
   * @param nonce from {@link #nextNonce}; a retry reuses the nonce of the earlier attempt
   * @param context the requester; {@link RequestContext#ofNode()} for the node's own commands
   * @return always completes normally, within the proposal timeout after the command is sent
   */
  public CompletableFuture<Proposal> propose(Command command, long nonce, RequestContext context) {
    Pending pending = new Pending(command, nonce, context);
    if (timing instanceof Timing(LongSupplier nanos, LongConsumer durations)) {
      long begun = nanos.getAsLong();
      var _ = pending.result.thenRun(() -> durations.accept(nanos.getAsLong() - begun));
    }
    if (queue(pending)) {
      flush();
    }
    return pending.result;
  }

  /** Returns the entry that would carry only this command. Proposes nothing. */
  Entry entryOf(Command command, RequestContext context) {
    Pending pending = new Pending(command, nextNonce(), context);
    return new Entry(List.of(envelope(pending, incarnation, wall.millis())));
  }

  /** Queues a command, or refuses it if that is impossible. Returns whether to flush. */
  private boolean queue(Pending pending) {
    if (incarnation.equals(IncarnationNumber.NONE)
        && !(pending.command instanceof IncarnationCommand.RegisterIncarnation)
        && !(pending.command instanceof IssuerCommand.Register)) {
      return refuse(pending, "the node is not registered yet");
    }
    synchronized (lock) {
      if (closed) {
        return refuse(pending, "the node is stopping");
      }
      if (queue.size() >= limits.getInt(Limit.QUEUED_COMMANDS_MAX)) {
        return refuse(pending, "%d commands are already queued".formatted(queue.size()));
      }
      queue.add(pending);
      queuedWeight += pending.weight;
      pace.queued(queue.size());
      return !flushing && (waiting == null || maySend());
    }
  }

  /**
   * Waits until nothing is queued or in flight.
   *
   * @param deadlineNanos when to stop waiting, on the given clock
   */
  public void awaitQuiet(long deadlineNanos, LongSupplier nanos) throws InterruptedException {
    synchronized (lock) {
      while (pace.entriesInFlight() > 0 || !queue.isEmpty()) {
        long leftMillis = (deadlineNanos - nanos.getAsLong()) / 1_000_000;
        if (leftMillis <= 0) {
          return;
        }
        lock.wait(leftMillis);
      }
    }
  }

  /** Refuses queued and future commands. Entries in flight complete normally. */
  public void close() {
    List<Pending> left;
    synchronized (lock) {
      closed = true;
      left = new ArrayList<>(queue);
      queue.clear();
      queuedWeight = 0;
    }
    left.forEach(pending -> pending.result.complete(new Proposal.Refused("the node is stopping")));
  }

  private static boolean refuse(Pending pending, String detail) {
    pending.result.complete(new Proposal.Refused(detail));
    return false;
  }

  /**
   * Sends every batch that is ready. Only one thread flushes at a time, which also prevents
   * recursion when an entry completes immediately.
   */
  private void flush() {
    synchronized (lock) {
      if (flushing) {
        return;
      }
      flushing = true;
    }
    boolean ended = false;
    try {
      while (!ended) {
        List<Pending> batch;
        synchronized (lock) {
          if (!maySend()) {
            flushing = false;
            ended = true;
            continue;
          }
          batch = takeBatch();
          pace.sent(batch.size());
          batchesSent++;
          overdue &= !queue.isEmpty();
          if (waiting != null) {
            waiting.complete(true);
            waiting = null;
          }
        }
        submit(batch);
      }
      startTimer();
    } finally {
      if (!ended) {
        synchronized (lock) {
          flushing = false;
        }
      }
    }
  }

  /** Limits the wait of the commands that stay queued. */
  private void startTimer() {
    CompletableFuture<Boolean> sent;
    long batch;
    long millis;
    synchronized (lock) {
      if (queue.isEmpty() || waiting != null) {
        return;
      }
      sent = new CompletableFuture<>();
      waiting = sent;
      batch = batchesSent;
      millis = pace.waitMillis();
    }
    timer.schedule(millis, sent, () -> stopWaiting(batch));
  }

  private void stopWaiting(long batch) {
    synchronized (lock) {
      if (batch != batchesSent) {
        return;
      }
      overdue = true;
      pace.timedOut(queue.size());
    }
    flush();
  }

  /** Returns whether the next batch may be sent. The caller must hold the lock. */
  private boolean maySend() {
    int inFlightMax =
        log.holdsReplies() ? HELD_ENTRIES_MAX : limits.getInt(Limit.ENTRIES_IN_FLIGHT_MAX);
    return pace.entriesInFlight() < inFlightMax
        && !queue.isEmpty()
        && (overdue
            || queue.size() >= pace.sizeWanted()
            || queuedWeight >= limits.getInt(Limit.ENTRY_COMMANDS_MAX));
  }

  private List<Pending> takeBatch() {
    List<Pending> batch = new ArrayList<>();
    int weight = 0;
    for (Pending next = queue.peek(); next != null; next = queue.peek()) {
      weight += next.weight;
      if (!batch.isEmpty()
          && (weight > limits.getInt(Limit.ENTRY_COMMANDS_MAX)
              || travelsAlone(next)
              || travelsAlone(batch.getFirst()))) {
        break;
      }
      batch.add(queue.remove());
      queuedWeight -= next.weight;
    }
    return batch;
  }

  /** An entry passes the archive's gate only if all of its commands may. */
  private static boolean travelsAlone(Pending pending) {
    return ArchiveRules.isExempt(pending.command);
  }

  private void submit(List<Pending> batch) {
    IncarnationNumber as = incarnation;
    long now = wall.millis();
    var _ =
        submitted(batch, as, now)
            .whenComplete(
                (submission, thrown) -> {
                  makeRoom(batch, wall.millis() - now);
                  completeBatch(
                      batch,
                      as,
                      now,
                      thrown == null ? submission : new Submission.Unknown(thrown.toString()));
                });
  }

  /** If the log throws, it is unknown whether it accepted the entry. */
  private CompletableFuture<Submission> submitted(
      List<Pending> batch, IncarnationNumber as, long nowMillis) {
    try {
      Entry entry =
          new Entry(batch.stream().map(pending -> envelope(pending, as, nowMillis)).toList());
      return Objects.requireNonNull(log.submit(entry, limits.get(Limit.PROPOSAL_MILLIS_MAX)));
    } catch (RuntimeException | Error e) {
      LOG.warn("the log failed to accept an entry of {} commands", batch.size(), e);
      return CompletableFuture.failedFuture(e);
    }
  }

  private Envelope envelope(Pending pending, IncarnationNumber as, long nowMillis) {
    return new Envelope(
        self,
        as,
        nowMillis,
        pending.nonce,
        pending.context.tenant(),
        pending.context.principal(),
        pending.context.requestId(),
        pending.command.featureLevel(),
        pending.command);
  }

  private void makeRoom(List<Pending> returned, long entryMillis) {
    synchronized (lock) {
      pace.returned(returned.size(), entryMillis);
      lock.notifyAll();
    }
    flush();
  }

  private void completeBatch(
      List<Pending> batch, IncarnationNumber as, long clockMillis, Submission submission) {
    switch (submission) {
      case Committed committed -> {
        lastDecidedMillis = clockMillis;
        deliverReplies(batch, as, committed);
      }
      case Submission.Refused refused ->
          batch.forEach(p -> p.result.complete(new Proposal.Refused(refused.detail())));
      case Submission.Unknown unknown ->
          batch.forEach(p -> p.result.complete(new Proposal.Unknown(unknown.detail())));
    }
  }

  private void deliverReplies(List<Pending> batch, IncarnationNumber as, Committed committed) {
    List<Reply> replies = committed.replies();
    for (int i = 0; i < batch.size(); i++) {
      Pending pending = batch.get(i);
      Reply reply = i < replies.size() ? replies.get(i) : null;
      if (reply == null || !reply.incarnation().equals(as) || reply.nonce() != pending.nonce) {
        halt(Fault.Cause.UNEXPECTED, "the log returned the reply of a different proposal");
        pending.result.complete(new Proposal.Unknown("the reply belongs to a different proposal"));
        continue;
      }
      if (reply.outcome() instanceof Outcome.Rejected(var reason, var detail, _)) {
        haltIfFenced(reason, detail);
      }
      pending.result.complete(
          new Proposal.Decided(
              committed.position(), reply.outcome(), reply.replicatedTimeMillis()));
    }
  }

  private void haltIfFenced(RejectionReason reason, String detail) {
    if (reason == RejectionReason.SUPERSEDED_INCARNATION) {
      halt(Fault.Cause.SUPERSEDED, detail);
    } else if (reason == RejectionReason.NOT_A_MEMBER) {
      halt(Fault.Cause.REMOVED, detail);
    }
  }

  private void halt(Fault.Cause cause, String detail) {
    faults.halt(new Fault(cause, detail, null));
  }

  private final class Pending {
    final Command command;
    final int weight;
    final long nonce;
    final RequestContext context;
    final CompletableFuture<Proposal> result = new CompletableFuture<>();

    Pending(Command command, long nonce, RequestContext context) {
      this.command = command;
      this.weight = CommandWeights.of(command, limits);
      this.nonce = nonce;
      this.context = context;
    }
  }
}
