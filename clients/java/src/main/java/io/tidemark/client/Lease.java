package io.tidemark.client;

import io.tidemark.client.Clocks.Moment;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lease that is renewed in the background until it is closed or lost. Thread-safe.
 *
 * <p>A process can pause right after {@link #isHeld()}, so a lease is a safe lock only if the
 * protected resource checks the {@link #token()}.
 */
public final class Lease implements AutoCloseable {
  private final AsyncTidemarkClient client;
  private final Transport transport;
  private final Clocks clocks;
  private final ClientRequest request;
  private final long renewalMillis;

  // Guarded by this.
  private Grant lastGrant;
  private boolean ended;
  private CompletableFuture<Boolean> renewal = CompletableFuture.completedFuture(true);

  private record Grant(String token, Moment requestedAt, long millis) {}

  private Lease(
      AsyncTidemarkClient client,
      Transport transport,
      Clocks clocks,
      ClientRequest request,
      Duration timeToLive,
      Grant grant) {
    this.client = client;
    this.transport = transport;
    this.clocks = clocks;
    this.request = request;
    this.renewalMillis = timeToLive.toMillis() / 3;
    this.lastGrant = grant;
  }

  static Lease acquire(
      AsyncTidemarkClient client,
      Transport transport,
      Clocks clocks,
      String name,
      Duration timeToLive) {
    Map<String, Object> body =
        Map.of("holder", UUID.randomUUID().toString(), "ttl", timeToLive.toSeconds() + "s");
    ClientRequest request =
        new ClientRequest("PUT", "/v1/leases/" + ClientRequest.segment(name), Json.write(body), "");
    // A grant that took longer would already have run out.
    long millisMax = Math.min(client.millisMax(), Math.max(1_000, timeToLive.toMillis()));
    Grant grant = Waiting.await(send(client.within(millisMax), request, clocks.now()));
    Lease lease = new Lease(client, transport, clocks, request, timeToLive, grant);
    lease.scheduleRenewal();
    return lease;
  }

  private static CompletableFuture<Grant> send(
      AsyncTidemarkClient client, ClientRequest request, Moment now) {
    return client.send(
        request,
        json -> new Grant(json.requiredText("token"), now, json.number("ttl_remaining_millis")));
  }

  /** Returns the fencing token: a decimal number, larger than that of any earlier holder. */
  public synchronized String token() {
    return lastGrant.token();
  }

  /** Returns whether the lease is still held. Once false, it stays false. */
  public synchronized boolean isHeld() {
    ended |= millisLeft() <= 0;
    return !ended;
  }

  private synchronized long millisLeft() {
    long ageNanos = clocks.now().nanosSince(lastGrant.requestedAt());
    return lastGrant.millis() - TimeUnit.NANOSECONDS.toMillis(ageNanos);
  }

  private void scheduleRenewal() {
    transport.later(Math.min(renewalMillis, millisLeft() / 3), this::renew);
  }

  private synchronized void renew() {
    if (isHeld()) {
      long millisMax = Math.min(client.millisMax(), millisLeft());
      renewal = send(client.within(millisMax), request, clocks.now()).handle(this::renewed);
    }
  }

  /** Applies the result of a renewal, and returns whether the lease is still held. */
  private synchronized boolean renewed(@Nullable Grant grant, @Nullable Throwable failure) {
    if (grant == null) {
      TidemarkException problem = TidemarkException.in(failure);
      ended |= problem == null || !problem.isTemporary();
    } else if (isHeld() && grant.token().equals(token())) {
      lastGrant = grant;
    } else {
      ended = true;
    }
    if (!ended) {
      scheduleRenewal();
    }
    return !ended;
  }

  /**
   * Stops renewing the lease, and releases it.
   *
   * @throws TidemarkException if the release fails; the lease then expires
   */
  @Override
  public void close() {
    CompletableFuture<Boolean> last;
    synchronized (this) {
      ended = true;
      last = renewal;
    }
    ClientRequest release =
        new ClientRequest("DELETE", request.path() + "?token=" + token(), "", "");
    // A renewal that arrived after the release would acquire the lease again.
    var _ = Waiting.await(last.thenCompose(held -> client.send(release, json -> json)));
  }
}
