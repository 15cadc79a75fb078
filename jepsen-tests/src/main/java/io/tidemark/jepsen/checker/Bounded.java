package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.HashSet;
import java.util.Set;

/** Checks that each node's disk usage stays bounded, however long the run. */
public final class Bounded implements Checker {
  /**
   * A fault's detail: whether it holds up a snapshot while entries are applied. LMDB can reuse no
   * page meanwhile, so the victim's file grows with the load, and shrinks only at a restart. The
   * limit then applies to the victim's other files.
   */
  public static final String STALLS_SNAPSHOT = "stalls_snapshot";

  private static final long BYTES_MAX = 64L << 20;

  private final Verdict.Findings findings = new Verdict.Findings("bounded");
  private final Set<String> withStalledSnapshot = new HashSet<>();
  private long largest;

  @Override
  public String name() {
    return "bounded";
  }

  @Override
  public void observe(Operation operation) {
    if (operation.f().equals("wounded") && operation.value().path(STALLS_SNAPSHOT).asBoolean()) {
      operation.value().path("nodes").forEach(node -> withStalledSnapshot.add(node.asString()));
    }
    if (operation.f().equals("disk") && operation.type() == Operation.Type.OK) {
      long bytes = operation.value().path("bytes").asLong();
      largest = Math.max(largest, bytes);
      if (withStalledSnapshot.contains(operation.node())) {
        bytes -= operation.value().path("lmdb_bytes").asLong();
      }
      if (bytes > BYTES_MAX) {
        findings.violation(
            "%s keeps %d bytes, and the limit is %d".formatted(operation.node(), bytes, BYTES_MAX));
      }
    }
  }

  @Override
  public Verdict verdict() {
    findings.figure("largest_bytes", largest);
    if (largest == 0) {
      findings.unknown("nothing was measured");
    }
    return findings.verdict();
  }
}
