package io.tidemark.node.register.compensation;

import io.tidemark.clock.Ticker;
import io.tidemark.core.compensation.CallAddress;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome.CompensationStored;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.View;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.outbound.RetryAfter;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the compensations that are due, while this node is the leader. A call is made only after
 * its start is committed, and its result is committed before the next call. Two nodes that both
 * believe they lead therefore don't call at the same time, and a call whose response is lost is
 * retried.
 */
public final class CompensationCalls {

  /** Port: makes a blocking HTTP call. */
  @FunctionalInterface
  interface Post {
    /**
     * Returns the response.
     *
     * @throws IOException if there was none; the message says why
     */
    HttpPost.Response send(CallAddress to, Map<String, String> headers, String body)
        throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(CompensationCalls.class);

  private static final int CALLS_MAX = 64;

  /** Keeps one tenant's slow or dead receivers from delaying other tenants. */
  static final int CALLS_OF_TENANT_MAX = 32;

  /** Keeps one slow or dead receiver from delaying the others. */
  private static final int CALLS_OF_HOST_MAX = 8;

  /** The maximum number of entries examined in one scan. */
  static final int SCANNED_MAX = 1_000;

  /** How far a proposer's clock may be ahead of replicated time and still be accepted. */
  private static final long AHEAD_MILLIS_MAX = 60_000;

  /** If starting a call took longer than this, another node may already be making it. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final int REPORTS_MAX = 10;
  private static final long REPORT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final StateReader state;
  private final ClientCommands commands;
  private final BooleanSupplier leads;
  private final Post post;
  private final Executor threads;
  private final InstantSource wall;
  private final LongSupplier clusterMillis;
  private final Ticker ticker;

  /** The hosts of the calls in progress, by compensation. */
  private final Map<CompensationKey, String> underway = new HashMap<>();

  /** Where the next scan begins; null for the oldest entry. */
  private @Nullable CompensationTurn next;

  private boolean closed;

  /**
   * Creates the caller.
   *
   * @param leads whether this node is the leader, as far as it knows
   * @param threads runs each call on its own thread
   * @param clusterMillis the majority's time, which decides when calls are due
   * @param ticker monotonic clock
   */
  CompensationCalls(
      StateReader state,
      ClientCommands commands,
      BooleanSupplier leads,
      Post post,
      Executor threads,
      InstantSource wall,
      LongSupplier clusterMillis,
      Ticker ticker) {
    this.state = state;
    this.commands = commands;
    this.leads = leads;
    this.post = post;
    this.threads = threads;
    this.wall = wall;
    this.clusterMillis = clusterMillis;
    this.ticker = ticker;
  }

  /** Starts the calls that are due. Call it periodically; it never blocks. */
  public synchronized void poll() {
    if (closed || !leads.getAsBoolean() || !commands.isReady() || underway.size() >= CALLS_MAX) {
      return;
    }
    state
        .read(this::due)
        .forEach((key, known) -> {
          threads.execute(() -> callAndRemove(key, known.schedule().attempts() + 1));
          // Add it only once a thread exists to remove it, which happens after this method
          // returns.
          underway.put(key, hostOf(known));
        });
  }

  /** Stops starting calls. Calls in progress continue. */
  synchronized void close() {
    closed = true;
  }

  /**
   * Waits until all calls have finished and their results are in the log.
   *
   * @param deadlineNanos when to stop waiting
   */
  synchronized void awaitIdle(long deadlineNanos) throws InterruptedException {
    while (!underway.isEmpty()) {
      long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - ticker.nanos());
      if (leftMillis <= 0) {
        return;
      }
      wait(leftMillis);
    }
  }

  /**
   * Finds the calls that are due. Each scan resumes where the last one stopped, so it reaches every
   * entry however many others can't be called now.
   */
  private Map<CompensationKey, CompensationRecord> due(View view) {
    long reached = view.cluster().replicatedTimeMillis();
    long now = Math.clamp(clusterMillis.getAsLong(), reached, reached + AHEAD_MILLIS_MAX);
    Map<CompensationKey, CompensationRecord> due = new LinkedHashMap<>();
    Map<String, Integer> ofHost = new HashMap<>();
    Map<TenantId, Integer> ofTenant = new HashMap<>();
    underway.forEach((key, host) -> {
      ofHost.merge(host, 1, Integer::sum);
      ofTenant.merge(key.tenant(), 1, Integer::sum);
    });
    int[] seen = new int[1];
    BiPredicate<CompensationTurn, OneRow> visitor =
        (turn, row) -> {
          if (turn.dueMillis() > now) {
            return false;
          }
          if (seen[0]++ == SCANNED_MAX || underway.size() + due.size() >= CALLS_MAX) {
            next = turn;
            return false;
          }
          CompensationKey key = turn.compensation();
          CompensationRecord known = view.table(CompensationRecord.TABLE).get(key);
          if (known != null
              && !underway.containsKey(key)
              && ofTenant.getOrDefault(key.tenant(), 0) < CALLS_OF_TENANT_MAX
              && ofHost.getOrDefault(hostOf(known), 0) < CALLS_OF_HOST_MAX) {
            ofTenant.merge(key.tenant(), 1, Integer::sum);
            ofHost.merge(hostOf(known), 1, Integer::sum);
            due.put(key, known);
          }
          return true;
        };
    CompensationTurn from = next;
    next = null;
    if (from == null) {
      view.table(CompensationTurn.TABLE).scanAll(visitor);
    } else {
      view.table(CompensationTurn.TABLE).scan(from, visitor);
    }
    return due;
  }

  private static String hostOf(CompensationRecord known) {
    return CallAddress.parse(known.call().url()).map(CallAddress::host).orElse("");
  }

  private void callAndRemove(CompensationKey key, int attempt) {
    try {
      call(key, attempt);
    } catch (RuntimeException e) {
      LOG.warn("failed to call compensation {}; it is called again in two minutes", key, e);
    } finally {
      synchronized (this) {
        underway.remove(key);
        notifyAll();
      }
    }
  }

  private void call(CompensationKey key, int attempt) {
    long begun = ticker.nanos();
    var begin = new CompensationCommand.BeginCall(key.saga(), key.step(), attempt);
    CompensationRecord known;
    try {
      known =
          commands
              .proposeWithoutRetry(
                  RequestContext.ofNode(key.tenant()), begin, CompensationStored.class)
              .outcome()
              .compensation();
    } catch (ProblemException e) {
      return; // Another node is calling, or the outcome is unknown and it becomes due again later.
    }
    if (known.state() == CompensationState.DEAD) {
      warnOfDead(key, known);
    } else if (ticker.nanos() - begun < LATE_NANOS) {
      report(key, attempt, known);
    }
  }

  private void report(CompensationKey key, int attempt, CompensationRecord known) {
    int status = 0;
    long retryAfterMillis = 0;
    String detail = "";
    try {
      HttpPost.Response response = send(key, known);
      status = response.status();
      retryAfterMillis = RetryAfter.millis(response.retryAfter(), response.date(), wall.instant());
    } catch (IOException e) {
      detail = shortened(e.getMessage() == null ? e.toString() : e.getMessage());
    }
    CompensationCommand end =
        new CompensationCommand.EndCall(
            key.saga(), key.step(), attempt, status, detail, retryAfterMillis);
    for (int reports = 0; reports < REPORTS_MAX; reports++) {
      try {
        var ended =
            commands.untilDecided(
                RequestContext.ofNode(key.tenant()), end, CompensationStored.class);
        CompensationRecord updated = ended.outcome().compensation();
        if (updated.state() == CompensationState.DEAD) {
          warnOfDead(key, updated);
        }
        return;
      } catch (ProblemException e) {
        LockSupport.parkNanos(REPORT_PAUSE_NANOS);
      }
    }
  }

  private HttpPost.Response send(CompensationKey key, CompensationRecord known) throws IOException {
    CallAddress to =
        CallAddress.parse(known.call().url())
            .orElseThrow(() -> new IOException("the address can't be read"));
    List<WebhookSecret> secrets =
        state.read(view ->
            DestinationRecord.allowing(view, key.tenant(), known.call().url())
                .map(allowed -> allowed.secretsAt(view.cluster().replicatedTimeMillis()))
                .orElse(List.of()));
    if (secrets.isEmpty()) {
      throw new IOException("no destination allows this call any more");
    }
    long seconds = TimeUnit.MILLISECONDS.toSeconds(wall.millis());
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Content-Type", "application/json");
    headers.put("User-Agent", "tidemark");
    headers.put("Idempotency-Key", key.id());
    headers.put("webhook-id", key.id());
    headers.put("webhook-timestamp", Long.toString(seconds));
    headers.put(
        "webhook-signature", WebhookSignature.of(secrets, key.id(), seconds, known.call().body()));
    return post.send(to, headers, known.call().body());
  }

  private static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), CompensationRecord.DETAIL_LENGTH_MAX));
  }

  private static void warnOfDead(CompensationKey key, CompensationRecord known) {
    LOG.warn(
        "compensation {} of transaction {} has failed {} times, most recently with {}; use"
            + " 'tidemark saga' to retry or dismiss it",
        key,
        known.transaction(),
        known.schedule().attempts(),
        known.result().detail().isEmpty()
            ? "status " + known.result().status()
            : known.result().detail());
  }

  /** Returns the calls in progress. For tests. */
  synchronized List<CompensationKey> underway() {
    return new ArrayList<>(underway.keySet());
  }
}
