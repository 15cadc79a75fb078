package io.tidemark.jepsen.checker;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks how many values each node issued per sequence, to predict how many it holds when a fault
 * begins. A node holds enough for its recent demand, and nothing for a sequence that was requested
 * rarely or not since the node was last affected by a fault.
 */
final class SequenceDemand {

  /** The period of demand that a node reserves for; the default of {@code limits.demand_millis}. */
  private static final long COVERED_NANOS = 10_000_000_000L;

  /** A node does not prefetch for a sequence with fewer requests than this in that period. */
  private static final int BUSY_REQUESTS = 5;

  private final Map<String, Map<String, Line>> nodes = new HashMap<>();

  /** A count of issued values. */
  private record Issued(long nanos, long count) {}

  private static final class Line {
    private final ArrayDeque<Issued> lately = new ArrayDeque<>();
    private long covered;

    private long issuedLately(long nanos) {
      while (!lately.isEmpty() && lately.peek().nanos() < nanos - COVERED_NANOS) {
        lately.remove();
      }
      return lately.stream().mapToLong(Issued::count).sum();
    }

    private void prepare(long nanos) {
      long issued = issuedLately(nanos);
      covered = lately.size() < BUSY_REQUESTS ? 0 : issued;
      lately.clear();
    }
  }

  private Line line(String node, String sequence) {
    return nodes
        .computeIfAbsent(node, name -> new HashMap<>())
        .computeIfAbsent(sequence, name -> new Line());
  }

  /**
   * Returns whether a request, plus the values issued in the last 10 s of the fault, exceeds what
   * was issued in the 10 s before the fault.
   */
  boolean isBeyond(String node, String sequence, long nanos, long count) {
    Line line = line(node, sequence);
    return line.issuedLately(nanos) + count > line.covered;
  }

  /** Returns whether a node had neither prefetched nor issued from a sequence at this time. */
  boolean holdsNothing(String node, String sequence, long nanos) {
    Line line = line(node, sequence);
    return line.covered == 0 && line.lately.stream().allMatch(issued -> issued.nanos() > nanos);
  }

  /** Records a successful request. */
  void issued(String node, String sequence, long nanos, long count) {
    Line line = line(node, sequence);
    line.lately.add(new Issued(nanos, count));
  }

  /** Records the start of a fault. Recent demand is what the nodes have reserved for. */
  void fault(long nanos) {
    for (Map<String, Line> lines : nodes.values()) {
      for (Line line : lines.values()) {
        line.prepare(nanos);
      }
    }
  }

  /** Records that a node may have lost its reserved values. */
  void markAffected(String node) {
    nodes.remove(node);
  }
}
