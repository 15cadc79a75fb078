package io.tidemark.node.issuer.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.log.Submission;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class IssuerBatchesTest {
  private static final long TIMEOUT_MILLIS = 1_000;
  private static final LogPosition POSITION = new LogPosition(1, 7);

  private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
  private final AtomicLong nanos = new AtomicLong();
  private final IssuerBatches batches = new IssuerBatches(new HeldLog(), nanos::get);

  private record Sent(Entry entry, CompletableFuture<Submission> result) {
    void commit() {
      result.complete(
          new Submission.Committed(
              POSITION,
              entry.envelopes().stream()
                  .map(envelope ->
                      new Reply(
                          envelope.incarnation(), envelope.nonce(), 0, new IssuerOutcome.Left()))
                  .toList()));
    }
  }

  @Test
  void waitingRequestsShareAnEntryAndEachGetsItsOwnReplies() throws Exception {
    Sent first = fillUp();
    CompletableFuture<Submission> one = submit(10, 11);
    CompletableFuture<Submission> other = submit(20);
    first.commit();

    Sent merged = next();
    assertEquals(3, merged.entry().envelopes().size());
    merged.commit();
    assertEquals(List.of(10L, 11L), noncesOf(one));
    assertEquals(List.of(20L), noncesOf(other));
  }

  @Test
  void aRequestThatWaitedTooLongIsNeverSubmitted() throws Exception {
    Sent first = fillUp();
    CompletableFuture<Submission> late = submit(10);
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS));
    submit(20);
    first.commit();

    assertInstanceOf(Submission.Refused.class, late.get(30, TimeUnit.SECONDS));
    assertEquals(List.of(20L), next().entry().envelopes().stream().map(Envelope::nonce).toList());
  }

  @Test
  void aFailureOfTheLogLeavesTheOutcomeUnknownAndFreesItsPlace() throws Exception {
    for (int i = 0; i <= IssuerBatches.IN_FLIGHT_MAX; i++) {
      CompletableFuture<Submission> request = submit(i);
      next().result().completeExceptionally(new IllegalStateException("closed"));
      assertInstanceOf(Submission.Unknown.class, request.get(30, TimeUnit.SECONDS));
    }
  }

  @Test
  void renewalsAndOtherTenantsPassATenantThatFilledTheQueue() throws Exception {
    Sent first = fillUp();
    Command take = new AccessCommand.TakeQuota(1, 1);
    submit("busy", take, 100, 10);
    submit("busy", take, 8 << 20, 11);
    assertInstanceOf(Submission.Refused.class, submit("busy", take, 100, 12).getNow(null));
    submit("quiet", take, 100, 20);
    submit("default", new IssuerCommand.Renew(), 100, 30);
    first.commit();

    assertEquals(
        List.of(30L, 10L, 20L), next().entry().envelopes().stream().map(Envelope::nonce).toList());
  }

  /** Occupies every place in flight, and returns one of the entries. */
  private Sent fillUp() throws InterruptedException {
    Sent last = null;
    for (int i = 0; i < IssuerBatches.IN_FLIGHT_MAX; i++) {
      submit(i);
      last = next();
    }
    return last;
  }

  private Sent next() throws InterruptedException {
    return Objects.requireNonNull(sent.poll(30, TimeUnit.SECONDS), "nothing was submitted");
  }

  private CompletableFuture<Submission> submit(long... nonces) {
    return submit("default", new IssuerCommand.Leave(), 100, nonces);
  }

  private CompletableFuture<Submission> submit(
      String tenant, Command command, int bytes, long... nonces) {
    return batches.submit(
        Arrays.stream(nonces)
            .mapToObj(nonce ->
                new Envelope(
                    new NodeName("issuer"),
                    new IncarnationNumber(4),
                    0,
                    nonce,
                    new TenantId(tenant),
                    "",
                    "",
                    FeatureLevel.ISSUERS,
                    command))
            .toList(),
        bytes,
        TIMEOUT_MILLIS);
  }

  private static List<Long> noncesOf(CompletableFuture<Submission> request) throws Exception {
    return assertInstanceOf(Submission.Committed.class, request.get(30, TimeUnit.SECONDS))
        .replies()
        .stream()
        .map(Reply::nonce)
        .toList();
  }

  private final class HeldLog implements ReplicatedLog {
    @Override
    public CompletableFuture<Submission> submit(Entry entry, long timeoutMillis) {
      CompletableFuture<Submission> result = new CompletableFuture<>();
      sent.add(new Sent(entry, result));
      return result;
    }

    @Override
    public CompletableFuture<ReadPoint> readPoint(long timeoutMillis) {
      throw new UnsupportedOperationException();
    }

    @Override
    public NodeName leader() {
      return null;
    }

    @Override
    public long leaderlessSinceNanos() {
      return Long.MAX_VALUE;
    }
  }
}
