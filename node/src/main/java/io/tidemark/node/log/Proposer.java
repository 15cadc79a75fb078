package io.tidemark.node.log;

import io.tidemark.clock.Ticker;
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
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.Submission.Committed;
import io.tidemark.node.service.request.BargingLock;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Shares;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps commands in envelopes and batches the commands of all threads into log entries. {@link
 * BatchPace} decides when a batch is sent, {@link TenantQueue} what goes into it, and {@link
 * LoadLimit} how much one of several tenants may have in flight.
 *
 * <ol>
 *   <li>A command is submitted at most once; there are no hidden retries.
 *   <li>An outcome is returned only if its reply echoes the command's incarnation and nonce.
 *   <li>At most {@code entriesInFlightMax} entries are in flight unless they wait for the archive,
 *       and at most {@code queuedCommandsMax} commands are queued, besides as many urgent ones.
 *   <li>Commands may overtake each other. One that depends on another must wait for its outcome.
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

  /** If another entry commits this long after one was sent, there was a quorum meanwhile. */
  private static final long QUORUM_PROOF_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final LogWriter log;
  private final NodeName self;
  private final InstantSource wall;
  private final Ticker ticker;
  private final NodeLimits limits;
  private final FaultHandler faults;
  private final AtomicLong nonces;
  private final BatchTimer timer;
  private final BargingLock lock = new BargingLock();
  private final Condition entryReturned = lock.newCondition();
  private final TenantQueue<Pending> queue = new TenantQueue<>();
  private final LoadLimit loadLimit = new LoadLimit();
  private final BatchPace pace = new BatchPace();

  /** Completes when the batch that is waiting is sent; null if no timer runs. */
  private @Nullable CompletableFuture<Boolean> waiting;

  private long batchesSent;

  /** Whether the queued commands have waited long enough. */
  private boolean overdue;

  private boolean shared;
  private boolean flushing;
  private boolean closed;
  private volatile IncarnationNumber incarnation = IncarnationNumber.NONE;
  private volatile long lastDecidedMillis;
  private volatile long lastCommitNanos;
  private volatile @Nullable LongConsumer durations;

  /**
   * A command that has been proposed.
   *
   * @param sent completes when the command has left the queue for the log; never if it is refused
   *     before that
   */
  public record Attempt(CompletableFuture<Boolean> sent, CompletableFuture<Proposal> result) {}

  /**
   * Creates a proposer for a process that is not registered yet.
   *
   * @param wall read only for the envelopes; it may step, so it measures no duration
   * @param firstNonce a random number; later nonces count up from it
   */
  public Proposer(
      LogWriter log,
      NodeName self,
      InstantSource wall,
      Ticker ticker,
      NodeLimits limits,
      FaultHandler faults,
      long firstNonce,
      BatchTimer timer) {
    this.log = log;
    this.self = self;
    this.wall = wall;
    this.ticker = ticker;
    this.limits = limits;
    this.faults = faults;
    this.timer = timer;
    this.lastCommitNanos = ticker.nanos();
    this.nonces = new AtomicLong(firstNonce);
  }

  /** Reports how many nanoseconds each further proposal takes, whatever its result. */
  public void reportDurations(LongConsumer durations) {
    this.durations = durations;
  }

  /** Sets whether the cluster has several tenants. A sole tenant is never held back. */
  public void setShared(boolean several) {
    try (var _ = lock.hold()) {
      shared = several;
      limitLoad();
    }
  }

  private void limitLoad() {
    queue.limitLoad(shared ? loadLimit.get() : Long.MAX_VALUE);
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

  /**
   * Returns a nonce for a command whose retry gets the same values. A machine that was resumed from
   * an image of its memory would count the same nonces again.
   */
  public long unrepeatableNonce(long nowNanos) {
    return nextNonce() + nowNanos * 0x9E3779B97F4A7C15L;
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
   * @return always completes normally, within the log's timeout after the command is sent
   */
  public CompletableFuture<Proposal> propose(Command command, long nonce, RequestContext context) {
    return attempt(command, nonce, context).result();
  }

  /** Proposes a command with a new nonce, for a request that has a deadline. */
  public Attempt attempt(Command command, RequestContext context) {
    return attempt(command, nextNonce(), context);
  }

  /** Proposes a command, for a request that waits with {@link LeaderTracker#await}. */
  public Attempt attempt(Command command, long nonce, RequestContext context) {
    Pending pending = new Pending(command, nonce, context);
    LongConsumer report = durations;
    if (report != null) {
      var _ = pending.result.thenRun(() -> report.accept(ticker.nanos() - pending.queuedNanos));
    }
    if (queue(pending)) {
      flush();
    }
    return new Attempt(pending.sent, pending.result);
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
    try (var _ = lock.hold()) {
      if (closed) {
        return refuse(pending, "the node is stopping");
      }
      if (!hasRoom(pending.tenant())) {
        return refuse(pending, Undecided.overload("too many commands are already queued"));
      }
      queue.add(pending);
      pace.queued(queue.readyCount());
      // A batch that is filled from a backlog would delay a quiet tenant by a whole entry.
      overdue |= queue.holdsBack() && queue.isOnlyLoad(pending) && pace.mayPassBacklog();
      return !flushing && queue.readyCount() > 0 && (waiting == null || maySend());
    }
  }

  private boolean hasRoom(@Nullable TenantId tenant) {
    int max = limits.getInt(Limit.QUEUED_COMMANDS_MAX);
    if (tenant == null) {
      return queue.sizeOf(null) < max;
    }
    int free = max - queue.size();
    return shared ? Shares.allows(queue.sizeOf(tenant), free) : free > 0;
  }

  /** Waits until nothing is queued or in flight, or the time is up. */
  public void awaitQuiet(long millisMax) throws InterruptedException {
    long begunNanos = ticker.nanos();
    try (var _ = lock.hold()) {
      while (pace.entriesInFlight() > 0 || queue.size() > 0) {
        long leftMillis = millisMax - millisSince(begunNanos);
        if (leftMillis <= 0) {
          return;
        }
        entryReturned.await(leftMillis, TimeUnit.MILLISECONDS);
      }
    }
  }

  /** Refuses queued and future commands. Entries in flight complete normally. */
  public void close() {
    List<Pending> left;
    try (var _ = lock.hold()) {
      closed = true;
      left = queue.dropAll();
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
    try (var _ = lock.hold()) {
      if (flushing) {
        return;
      }
      flushing = true;
    }
    boolean ended = false;
    try {
      while (!ended) {
        List<Pending> batch;
        long load = 0;
        try (var _ = lock.hold()) {
          if (!maySend()) {
            flushing = false;
            ended = true;
            continue;
          }
          batch = takeBatch();
          for (Pending pending : batch) {
            load = Math.max(load, queue.loadOf(pending));
          }
          pace.sent(batch.size());
          batchesSent++;
          overdue &= queue.readyCount() > 0;
          if (waiting != null) {
            waiting.complete(true);
            waiting = null;
          }
        }
        submit(batch, load);
      }
      startTimer();
    } finally {
      if (!ended) {
        try (var _ = lock.hold()) {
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
    try (var _ = lock.hold()) {
      if (queue.readyCount() == 0 || waiting != null) {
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
    try (var _ = lock.hold()) {
      if (batch != batchesSent) {
        return;
      }
      overdue = true;
      pace.timedOut(queue.readyCount());
    }
    flush();
  }

  /** Returns whether the next batch may be sent. The caller must hold the lock. */
  private boolean maySend() {
    int inFlightMax =
        log.holdsReplies() ? HELD_ENTRIES_MAX : limits.getInt(Limit.ENTRIES_IN_FLIGHT_MAX);
    return pace.entriesInFlight() < inFlightMax
        && queue.readyCount() > 0
        && (overdue
            || queue.readyCount() >= (queue.holdsBack() ? pace.backlogSizeMin() : pace.sizeWanted())
            || queue.readyWeight() >= limits.getInt(Limit.ENTRY_COMMANDS_MAX));
  }

  private List<Pending> takeBatch() {
    List<Pending> batch = new ArrayList<>();
    int sizeMax = queue.holdsBack() ? pace.backlogSizeMax() : Integer.MAX_VALUE;
    int weight = 0;
    for (Pending next = queue.peek(); next != null; next = queue.peek()) {
      weight += next.weight;
      if (!batch.isEmpty()
          && (weight > limits.getInt(Limit.ENTRY_COMMANDS_MAX)
              || batch.size() == sizeMax
              || travelsAlone(next)
              || travelsAlone(batch.getFirst()))) {
        break;
      }
      batch.add(queue.remove());
    }
    return batch;
  }

  /** An entry passes the archive's gate only if all of its commands may. */
  private static boolean travelsAlone(Pending pending) {
    return ArchiveRules.isExempt(pending.command);
  }

  private void submit(List<Pending> batch, long load) {
    IncarnationNumber as = incarnation;
    long now = wall.millis();
    long sentNanos = ticker.nanos();
    var _ =
        submitted(batch, as, now)
            .whenComplete((submission, thrown) -> {
              Submission result =
                  thrown == null
                      ? explained(submission, sentNanos)
                      : new Submission.Unknown(thrown.toString());
              makeRoom(batch, result, load, millisSince(sentNanos));
              completeBatch(batch, as, now, result);
            });
    batch.forEach(pending -> pending.sent.complete(true));
  }

  /** An entry that times out while others commit has waited for them, and not for a quorum. */
  private Submission explained(Submission submission, long sentNanos) {
    if (submission instanceof Committed) {
      lastCommitNanos = ticker.nanos();
    }
    return submission instanceof Submission.Unknown(String detail)
            && !ArchiveOutage.isMarked(detail)
            && millisSince(sentNanos) >= limits.get(Limit.PROPOSAL_MILLIS_MAX)
            && lastCommitNanos - sentNanos >= QUORUM_PROOF_NANOS
        ? new Submission.Unknown(Undecided.overload(detail))
        : submission;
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

  private void makeRoom(List<Pending> returned, Submission result, long load, long entryMillis) {
    List<Pending> dropped = new ArrayList<>();
    try (var _ = lock.hold()) {
      if (shared && result instanceof Committed committed) {
        long cost = returned.stream().mapToLong(Pending::cost).sum();
        loadLimit.route(committed.position().term(), log.holdsReplies());
        loadLimit.committed(returned.size(), cost, load, entryMillis);
        limitLoad();
      }
      if (queue.holdsBack()) {
        // If the log has stalled, a backlog would take one timeout for each part that is released.
        boolean stalled = result instanceof Submission.Unknown;
        long heldMillisMax = limits.get(Limit.CHANGE_MILLIS_MAX) / 2;
        Predicate<Pending> tooOld =
            held -> stalled || millisSince(held.queuedNanos) > heldMillisMax;
        returned.forEach(pending -> dropped.addAll(queue.dropHeldBehind(pending, tooOld)));
      }
      boolean heldBack = queue.holdsBack();
      returned.forEach(queue::finish);
      pace.returned(returned.size(), entryMillis);
      if (heldBack) {
        pace.queued(queue.readyCount());
      }
      entryReturned.signalAll();
    }
    flush();
    String why =
        result instanceof Submission.Unknown(String detail)
            ? detail
            : Undecided.overload("this tenant has queued more than the log can take in time");
    dropped.forEach(pending -> pending.result.complete(new Proposal.Refused(why)));
  }

  private long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - nanos);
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

  private final class Pending implements TenantQueue.Item {
    final Command command;
    final @Nullable TenantId tenant;
    final int cost;
    final int weight;
    final long nonce;
    final long queuedNanos = ticker.nanos();
    final RequestContext context;
    final CompletableFuture<Boolean> sent = new CompletableFuture<>();
    final CompletableFuture<Proposal> result = new CompletableFuture<>();

    Pending(Command command, long nonce, RequestContext context) {
      this.command = command;
      this.tenant = TenantQueue.isUrgent(command) ? null : context.tenant();
      this.cost = CommandWeights.costOf(command);
      this.weight = CommandWeights.of(command, limits);
      this.nonce = nonce;
      this.context = context;
    }

    @Override
    public @Nullable TenantId tenant() {
      return tenant;
    }

    @Override
    public int cost() {
      return cost;
    }

    @Override
    public int weight() {
      return weight;
    }
  }
}
