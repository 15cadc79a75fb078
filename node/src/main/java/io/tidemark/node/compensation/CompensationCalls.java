package io.tidemark.node.compensation;

import io.tidemark.core.CallAddress;
import io.tidemark.core.CompensationCommand;
import io.tidemark.core.CompensationKey;
import io.tidemark.core.CompensationOutcome;
import io.tidemark.core.CompensationRecord;
import io.tidemark.core.CompensationState;
import io.tidemark.core.CompensationTurn;
import io.tidemark.core.DestinationRecord;
import io.tidemark.core.OneRow;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TenantId;
import io.tidemark.core.View;
import io.tidemark.core.WebhookSecret;
import io.tidemark.node.log.CallerCommands;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.RequestContext;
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
 * Calls compensations whose turn it is, as long as this node leads. The log decides: a call is made
 * only once its beginning is committed, and what came of it is committed before the next one. So
 * two nodes that both take themselves for the leader don't call at the same time, and a call whose
 * answer is lost is made again.
 */
public final class CompensationCalls {

  /** Port: makes a call, and blocks. */
  @FunctionalInterface
  interface Post {
    /**
     * Returns the response.
     *
     * @throws IOException if there was none; it says why
     */
    HttpPost.Response send(CallAddress to, Map<String, String> headers, String body)
        throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(CompensationCalls.class);

  private static final int CALLS_MAX = 64;

  /** So that the receivers of a tenant, slow or dead, don't keep those of others waiting. */
  static final int CALLS_OF_TENANT_MAX = 32;

  /** So that a receiver that is slow or dead doesn't keep the others waiting. */
  private static final int CALLS_OF_HOST_MAX = 8;

  /** How many are looked at in one search. */
  static final int LOOKED_AT_MAX = 1_000;

  /** As far ahead of the cluster's time as a proposer's clock counts. */
  private static final long AHEAD_MILLIS_MAX = 60_000;

  /** After so long between the decision and the call somebody else may be at it. */
  private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final int REPORTS_MAX = 10;
  private static final long REPORT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final StateReader state;
  private final CallerCommands commands;
  private final BooleanSupplier leads;
  private final Post post;
  private final Executor threads;
  private final InstantSource wall;
  private final LongSupplier clusterMillis;
  private final LongSupplier nanos;

  /** The hosts that are being called, by compensation. */
  private final Map<CompensationKey, String> underway = new HashMap<>();

  /** Where the next search begins; null for the oldest turn. */
  private @Nullable CompensationTurn next;

  private boolean closed;

  /**
   * @param leads whether this node is the leader, as far as it knows
   * @param threads runs each call on a thread of its own
   * @param clusterMillis the majority's time, by which calls are due
   * @param nanos monotonic clock
   */
  CompensationCalls(
      StateReader state,
      CallerCommands commands,
      BooleanSupplier leads,
      Post post,
      Executor threads,
      InstantSource wall,
      LongSupplier clusterMillis,
      LongSupplier nanos) {
    this.state = state;
    this.commands = commands;
    this.leads = leads;
    this.post = post;
    this.threads = threads;
    this.wall = wall;
    this.clusterMillis = clusterMillis;
    this.nanos = nanos;
  }

  /** Begins the calls that are due. To be called again and again; never blocks. */
  public synchronized void look() {
    if (closed
        || !leads.getAsBoolean()
        || commands.unready() != null
        || underway.size() >= CALLS_MAX) {
      return;
    }
    state
        .read(this::due)
        .forEach(
            (key, known) -> {
              threads.execute(() -> callAndForget(key, known.attempts() + 1));
              // Not before there is a thread that takes it out again, once this look has ended.
              underway.put(key, hostOf(known));
            });
  }

  /** Begins no more calls. Those that are being made go on. */
  synchronized void close() {
    closed = true;
  }

  /**
   * Waits until no call is being made, and what came of each is in the log.
   *
   * @param deadlineNanos when to stop waiting
   */
  synchronized void awaitQuiet(long deadlineNanos) throws InterruptedException {
    while (!underway.isEmpty()) {
      long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - nanos.getAsLong());
      if (leftMillis <= 0) {
        return;
      }
      wait(leftMillis);
    }
  }

  /**
   * Each search goes on where the last one had to stop, so that it reaches every turn, however many
   * others can't be called now.
   */
  private Map<CompensationKey, CompensationRecord> due(View view) {
    long reached = view.cluster().replicatedTimeMillis();
    long now = Math.clamp(clusterMillis.getAsLong(), reached, reached + AHEAD_MILLIS_MAX);
    Map<CompensationKey, CompensationRecord> due = new LinkedHashMap<>();
    Map<String, Integer> ofHost = new HashMap<>();
    Map<TenantId, Integer> ofTenant = new HashMap<>();
    underway.forEach(
        (key, host) -> {
          ofHost.merge(host, 1, Integer::sum);
          ofTenant.merge(key.tenant(), 1, Integer::sum);
        });
    int[] seen = new int[1];
    BiPredicate<CompensationTurn, OneRow> visitor =
        (turn, row) -> {
          if (turn.dueMillis() > now) {
            return false;
          }
          if (seen[0]++ == LOOKED_AT_MAX || underway.size() + due.size() >= CALLS_MAX) {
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

  private void callAndForget(CompensationKey key, int attempt) {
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
    long begun = nanos.getAsLong();
    Answer<CompensationOutcome.Stands> answer =
        commands.once(
            RequestContext.ofNode(key.tenant()),
            new CompensationCommand.BeginCall(key.saga(), key.step(), attempt),
            (outcome, position) ->
                outcome instanceof CompensationOutcome.Stands stands ? stands : null);
    if (!(answer instanceof Answer.Granted<CompensationOutcome.Stands>(var stands))) {
      return; // Another node is at it, or nobody knows; then its time comes again.
    }
    CompensationRecord known = stands.compensation();
    if (known.state() == CompensationState.DEAD) {
      warnOfDead(key, known);
    } else if (nanos.getAsLong() - begun < LATE_NANOS) {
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
      if (state.read(view -> view.cluster().featureLevel()) >= ReplicatedState.REGISTRY_LEVEL) {
        retryAfterMillis =
            RetryAfter.millis(response.retryAfter(), response.date(), wall.instant());
      }
    } catch (IOException e) {
      detail = shortened(e.getMessage() == null ? e.toString() : e.getMessage());
    }
    CompensationCommand end =
        new CompensationCommand.EndCall(
            key.saga(), key.step(), attempt, status, detail, retryAfterMillis);
    for (int reports = 0; reports < REPORTS_MAX; reports++) {
      Answer<CompensationOutcome.Stands> answer =
          commands.untilDecided(
              RequestContext.ofNode(key.tenant()),
              end,
              (outcome, position) ->
                  outcome instanceof CompensationOutcome.Stands stands ? stands : null);
      if (answer instanceof Answer.Granted<CompensationOutcome.Stands>(var stands)) {
        if (stands.compensation().state() == CompensationState.DEAD) {
          warnOfDead(key, stands.compensation());
        }
        return;
      }
      LockSupport.parkNanos(REPORT_PAUSE_NANOS);
    }
  }

  private HttpPost.Response send(CompensationKey key, CompensationRecord known) throws IOException {
    CallAddress to =
        CallAddress.parse(known.call().url())
            .orElseThrow(() -> new IOException("the address can't be read"));
    List<WebhookSecret> secrets =
        state.read(
            view ->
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
        "compensation {} of transaction {} has failed {} times, at last with {}; 'tidemark saga'"
            + " has it tried again, or dismisses it",
        key,
        known.transaction(),
        known.attempts(),
        known.detail().isEmpty() ? "status " + known.status() : known.detail());
  }

  /** What is being called now. For tests. */
  synchronized List<CompensationKey> underway() {
    return new ArrayList<>(underway.keySet());
  }
}
