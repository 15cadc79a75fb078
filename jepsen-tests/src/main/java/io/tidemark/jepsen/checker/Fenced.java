package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks that fencing tokens only increase and that no two holders share one, so that a resource
 * that compares tokens rejects a holder after a later one has written. Also checks that a lease
 * lasts as long as promised, unless a clock was wrong or the cluster was restored from a backup.
 */
public final class Fenced implements Checker {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final Set<String> REWINDS = Set.of("restore-backup", "restore-held", "wipe-two");

  private final Map<String, Lease> leases = new HashMap<>();
  private final Map<Integer, PendingRequest> open = new HashMap<>();
  private final Verdict.Findings findings = new Verdict.Findings("fenced");
  private boolean timeIsTrue = true;
  private long reported;
  private long takenOver;
  private long taken;
  private long refused;

  /** A lease request, and the largest token granted for that lease when it was sent. */
  private record PendingRequest(long nanos, long token) {}

  /** A holder, and the time until which its lease is guaranteed. */
  private record Guarantee(String holder, long token, double untilMillis) {}

  private static final class Lease {
    final Map<Long, String> holders = new HashMap<>();
    final Set<Long> givenBack = new HashSet<>();
    long token;
    long written;
    String writer = "";
    @Nullable Guarantee guarantee;
  }

  @Override
  public String name() {
    return "fenced";
  }

  @Override
  public void observe(Operation operation) {
    switch (operation.f()) {
      case "lease" -> lease(operation);
      case "release" -> release(operation);
      case "write" -> write(operation);
      case "fault", "wounded", "recovered" -> nemesis(operation);
      default -> {}
    }
  }

  private Lease leaseOf(Operation operation) {
    return leases.computeIfAbsent(operation.value().path("lease").asString(), name -> new Lease());
  }

  private void nemesis(Operation operation) {
    String fault = operation.value().path("name").asString();
    boolean clocks = fault.startsWith("clock-");
    timeIsTrue = !clocks || operation.f().equals("recovered");
    if (clocks || REWINDS.contains(fault)) {
      leases.values().forEach(lease -> lease.guarantee = null);
      open.replaceAll((process, request) -> new PendingRequest(0, request.token()));
    }
  }

  private void lease(Operation operation) {
    Lease lease = leaseOf(operation);
    if (operation.type() == Operation.Type.INVOKE) {
      open.put(operation.process(), new PendingRequest(operation.nanos(), lease.token));
      return;
    }
    PendingRequest request = open.remove(operation.process());
    if (operation.type() != Operation.Type.OK || request == null) {
      return;
    }
    reported++;
    JsonNode value = operation.value();
    String holder = value.path("holder").asString();
    long token = value.path("token").asLong();
    String before = lease.holders.putIfAbsent(token, holder);
    if (before != null && !before.equals(holder)) {
      findings.violation(
          "operation %d: %s and %s have token %d of %s"
              .formatted(operation.index(), before, holder, token, value.path("lease").asString()));
    }
    if (token < request.token()) {
      findings.violation(
          "operation %d: %s got token %d of %s, after %d"
              .formatted(
                  operation.index(),
                  holder,
                  token,
                  value.path("lease").asString(),
                  request.token()));
    }
    checkNoEarlyTakeover(operation, lease, holder, token);
    if (token >= lease.token) {
      takenOver += before == null ? 1 : 0;
      lease.token = token;
      double until = request.nanos() / NANOS_PER_MILLI + value.path("left_millis").asLong();
      boolean lasts = timeIsTrue && !lease.givenBack.contains(token);
      lease.guarantee = lasts ? new Guarantee(holder, token, until) : null;
    }
  }

  private void checkNoEarlyTakeover(Operation operation, Lease lease, String holder, long token) {
    Guarantee guarantee = lease.guarantee;
    if (guarantee != null
        && token > guarantee.token()
        && !holder.equals(guarantee.holder())
        && operation.millis() < guarantee.untilMillis()) {
      findings.violation(
          "operation %d: %s got a lease that was promised to %s for another %.0f ms"
              .formatted(
                  operation.index(),
                  holder,
                  guarantee.holder(),
                  guarantee.untilMillis() - operation.millis()));
    }
  }

  /** Ends the guarantee as soon as a release is requested, since its response may be lost. */
  private void release(Operation operation) {
    Lease lease = leaseOf(operation);
    long token = operation.value().path("token").asLong();
    lease.givenBack.add(token);
    if (lease.guarantee != null && lease.guarantee.token() == token) {
      lease.guarantee = null;
    }
  }

  private void write(Operation operation) {
    Lease lease = leaseOf(operation);
    long token = operation.value().path("token").asLong();
    if (!operation.value().path("taken").asBoolean()) {
      refused++;
      return;
    }
    taken++;
    String writer = operation.value().path("holder").asString();
    if (token < lease.written || (token == lease.written && !writer.equals(lease.writer))) {
      findings.violation(
          "operation %d: a write by %s with token %d was accepted after one by %s with %d"
              .formatted(operation.index(), writer, token, lease.writer, lease.written));
    }
    lease.written = token;
    lease.writer = writer;
  }

  @Override
  public Verdict verdict() {
    findings.figure("told", reported);
    findings.figure("holders", takenOver);
    findings.figure("written", taken);
    findings.figure("refused", refused);
    if (taken == 0 || refused == 0) {
      findings.unknown("%d writes were accepted and %d refused".formatted(taken, refused));
    }
    return findings.verdict();
  }
}
