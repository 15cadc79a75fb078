package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks that a node unaffected by a fault never fails a request for IDs issued from memory.
 *
 * <p>Two kinds of request may fail during a fault, and are counted separately: those that need a
 * quorum, and those that exceed what the node could have reserved in advance. The latter exceed the
 * rate before the fault, or use a sequence that the node has not issued from since it was last
 * affected. The cluster must recover after each fault. For the time of an election after that, only
 * requests that need a quorum may fail, which includes a node's first for a sequence.
 */
public final class Availability implements Checker {
  private static final long HIGHEST_NANOS = 60_000_000_000L;

  /** How long after a fault ends requests that need a quorum may still fail. */
  private static final long ELECTION_NANOS = 5_000_000_000L;

  private final Set<String> affected = new HashSet<>();
  private final Map<Integer, PendingRequest> open = new HashMap<>();
  private final Histogram unhurtLatency = new Histogram(HIGHEST_NANOS, 3);
  private final Histogram survivorLatency = new Histogram(HIGHEST_NANOS, 3);
  private final Histogram quorumLatency = new Histogram(HIGHEST_NANOS, 3);
  private final Verdict.Findings findings = new Verdict.Findings("availability");
  private @Nullable String fault;
  private long calmSince = -ELECTION_NANOS;
  private long faults;
  private long requests;
  private long excused;
  private long failed;
  private long failedBeyondDemand;
  private final SequenceDemand demand = new SequenceDemand();

  /** A request in flight, and whether a fault has affected its node since it was sent. */
  private record PendingRequest(Operation operation, boolean excused) {}

  @Override
  public String name() {
    return "availability";
  }

  @Override
  public void observe(Operation operation) {
    if (operation.isOfClient()) {
      if (operation.f().equals("generate")) {
        client(operation);
      }
    } else {
      nemesis(operation);
    }
  }

  private void nemesis(Operation operation) {
    JsonNode value = operation.value();
    switch (operation.f()) {
      case "fault" -> {
        faults++;
        fault = value.path("name").asString();
        demand.fault(operation.nanos());
        recordAffected(value);
      }
      case "wounded" -> {
        recordAffected(value);
        affected.forEach(demand::markAffected);
      }
      case "recovered" -> {
        fault = null;
        affected.forEach(demand::markAffected); // Catching up from a snapshot drops their ranges.
        affected.clear();
        calmSince = operation.nanos();
      }
      case "lost" ->
          findings.violation("after %s the cluster did not recover: %s".formatted(fault, value));
      default -> {}
    }
  }

  /** Marks these nodes as affected, which also excuses their requests in flight. */
  private void recordAffected(JsonNode value) {
    affected.clear();
    value.path("nodes").forEach(node -> affected.add(node.asString()));
    open.replaceAll((process, call) ->
        new PendingRequest(call.operation(), call.excused() || isExcused(call.operation())));
  }

  private boolean isExcused(Operation call) {
    return affected.contains(call.node()) || (isDecidedPerCall(call) && mayLackQuorum(call));
  }

  private boolean mayLackQuorum(Operation call) {
    return fault != null || call.nanos() - calmSince < ELECTION_NANOS;
  }

  private static boolean isDecidedPerCall(Operation call) {
    return lineOf(call).startsWith("m-");
  }

  /** Applies only while a quorum may be lacking. Otherwise a node that runs low reserves more. */
  private boolean isBeyond(Operation call) {
    if (!isSequence(call) || !mayLackQuorum(call)) {
      return false;
    }
    String node = String.valueOf(call.node());
    return fault == null
        ? demand.holdsNothing(node, lineOf(call), call.nanos())
        : demand.isBeyond(node, lineOf(call), call.nanos(), countOf(call));
  }

  private static long countOf(Operation call) {
    return call.value().path("count").asLong(1);
  }

  private static boolean isSequence(Operation call) {
    return lineOf(call).startsWith("u-") || lineOf(call).startsWith(Accounting.PREFIX);
  }

  private static String lineOf(Operation call) {
    return call.value().path("line").asString();
  }

  private void client(Operation operation) {
    if (operation.type() == Operation.Type.INVOKE) {
      requests++;
      open.put(operation.process(), new PendingRequest(operation, isExcused(operation)));
      return;
    }
    PendingRequest call = open.remove(operation.process());
    if (call == null) {
      return;
    }
    if (operation.type() == Operation.Type.OK && isSequence(operation)) {
      demand.issued(
          String.valueOf(operation.node()),
          lineOf(operation),
          operation.nanos(),
          countOf(call.operation()));
    }
    if (call.excused() || isExcused(call.operation())) {
      excused++;
    } else if (operation.type() == Operation.Type.OK) {
      long nanos = Math.min(operation.nanos() - call.operation().nanos(), HIGHEST_NANOS);
      (isDecidedPerCall(operation) ? quorumLatency : unhurtLatency).recordValue(nanos);
      if (fault != null && !isDecidedPerCall(operation)) {
        survivorLatency.recordValue(nanos);
      }
    } else if (isBeyond(call.operation())) {
      failedBeyondDemand++;
    } else {
      failed++;
      findings.violation(
          "%s, which no fault affected, failed operation %d (%s): %s"
              .formatted(
                  operation.node(),
                  operation.index(),
                  fault == null ? "in calm" : "during " + fault,
                  operation.error()));
    }
  }

  @Override
  public Verdict verdict() {
    findings.figure("faults", faults);
    findings.figure("asked", requests);
    findings.figure("asked_of_hurt_nodes", excused);
    findings.figure("unhurt_p50_ms", unhurtLatency.getValueAtPercentile(50) / 1e6);
    findings.figure("unhurt_p99.9_ms", unhurtLatency.getValueAtPercentile(99.9) / 1e6);
    findings.figure("unhurt_max_ms", unhurtLatency.getMaxValue() / 1e6);
    findings.figure("monotonic_p50_ms", quorumLatency.getValueAtPercentile(50) / 1e6);
    findings.figure("survivors_p99.9_ms", survivorLatency.getValueAtPercentile(99.9) / 1e6);
    findings.figure("survivors_max_ms", survivorLatency.getMaxValue() / 1e6);
    findings.figure("failed", failed);
    findings.figure("failed_beyond_demand", failedBeyondDemand);
    if (requests == 0) {
      findings.unknown("no requests were made");
    }
    return findings.verdict();
  }
}
