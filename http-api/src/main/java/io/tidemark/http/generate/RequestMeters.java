package io.tidemark.http.generate;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.codec.http.HttpRequest;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.ForwardedClient;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Counts HTTP responses by status and tenant. Label values that aren't tenants begin with an
 * underscore, which a tenant's name can't. Thread-safe; only a new series allocates or locks.
 */
public final class RequestMeters {

  /** How many tenants get their own label value. */
  static final int TENANTS_MAX = 200;

  /** Exported from zero, because Prometheus sees no increase in a series' first value. */
  private static final List<Integer> EXPECTED_STATUSES = List.of(200, 401, 429, 500, 503, 504, 507);

  private static final int STATUS_MAX = 599;

  /** The connection closed before the response. The number is nginx's. */
  private static final int CLIENT_CLOSED = 499;

  private static final int TIMED_OUT = 504;

  /** A client that leaves after waiting this long has timed out, which is the node's failure. */
  private static final long TIMEOUT_NANOS_MIN = 900_000_000;

  private final MeterRegistry registry;
  private final Map<String, Counts> tenants = new ConcurrentHashMap<>();
  private final Counts otherTenants;
  private final Counts unknown;
  private final Counts pendingTokens;
  private final Counts forwarded;
  private final Counts monitoring;
  private final Counts notServing;

  /** Registers the series that every node has. */
  public RequestMeters(MeterRegistry registry) {
    this.registry = registry;
    this.notServing = new Counts(registry, "_not_serving");
    this.otherTenants = new Counts(registry, "_other");
    this.unknown = new Counts(registry, "_unknown");
    this.pendingTokens = new Counts(registry, "_pending_token");
    this.forwarded = new Counts(registry, "_forwarded");
    this.monitoring = new Counts(registry, "_monitoring");
    add(TenantId.DEFAULT.value());
  }

  /**
   * Returns the counts that a request belongs to. One that an issuer forwarded is kept apart: the
   * issuer may retry it, and counts the response that the client gets.
   *
   * @param caller null if the request's credential can't be checked
   */
  Counts of(HttpRequest head, @Nullable Caller caller) {
    if (head.headers().contains(ForwardedClient.HEADER)) {
      return forwarded;
    }
    Credential pending = caller == null ? null : caller.pending();
    if (pending != null && Credential.isToken(pending.text())) {
      return pendingTokens; // Anyone can make one up, so its 503 must not use the error budget.
    }
    if (caller == null || (!caller.open() && caller.isAnonymous())) {
      return unknown;
    }
    String tenant = caller.tenant().value();
    Counts counts = tenants.get(tenant);
    if (counts != null) {
      return counts;
    }
    return tenants.size() < TENANTS_MAX ? add(tenant) : otherTenants;
  }

  /** Counts a response to {@code /generate}. */
  void count(HttpRequest head, @Nullable Caller caller, HttpReply reply) {
    Counts counts = of(head, caller);
    // Every restart has such refusals, and they must not use the error budget.
    (reply.notServing() && counts != forwarded ? notServing : counts).add(reply.status().code(), 1);
  }

  /** Returns the counts of health probes and scrapes, which say nothing about the uptime. */
  Counts monitoring() {
    return monitoring;
  }

  private synchronized Counts add(String tenant) {
    return tenants.size() < TENANTS_MAX
        ? tenants.computeIfAbsent(tenant, label -> new Counts(registry, label))
        : tenants.getOrDefault(tenant, otherTenants);
  }

  /** The responses with one value of the label {@code tenant}. */
  static final class Counts {

    private final MeterRegistry registry;
    private final String tenant;
    private final AtomicReferenceArray<LongAdder> byStatus =
        new AtomicReferenceArray<>(STATUS_MAX + 1);

    private Counts(MeterRegistry registry, String tenant) {
      this.registry = registry;
      this.tenant = tenant;
      EXPECTED_STATUSES.forEach(this::register);
    }

    void add(int status, int responses) {
      int index = Math.min(status, STATUS_MAX);
      LongAdder count = byStatus.get(index);
      (count == null ? register(index) : count).add(responses);
    }

    /** Counts a request whose client has left after waiting this long for the node. */
    void addAbandoned(long waitedNanos) {
      add(waitedNanos < TIMEOUT_NANOS_MIN ? CLIENT_CLOSED : TIMED_OUT, 1);
    }

    private synchronized LongAdder register(int status) {
      LongAdder count = byStatus.get(status);
      if (count == null) {
        count = new LongAdder();
        FunctionCounter.builder("tidemark.http.requests", count, LongAdder::doubleValue)
            .description("HTTP requests, by the status of the response")
            .tag("status", Integer.toString(status))
            .tag("tenant", tenant)
            .register(registry);
        byStatus.set(status, count);
      }
      return count;
    }
  }
}
