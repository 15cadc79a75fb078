package io.tidemark.tools.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The first ports of the demo's nodes, which have consecutive ones. 0 stands for a free port.
 *
 * @param redis null if the nodes don't serve the Redis protocol
 */
record DemoPorts(int nodes, int http, int raft, @Nullable Integer redis) {
  private static final int PORT_MAX = 65_535;

  private record Range(String option, String protocol, int first) {}

  /**
   * Returns why these ports can't be used on any machine.
   *
   * @param webhooks whether {@link #webhooks} is needed too
   */
  Optional<String> mistake(boolean webhooks) {
    int count = webhooks ? nodes + 1 : nodes;
    List<Range> earlier = new ArrayList<>();
    for (Range range : ranges()) {
      String given = range.option() + " " + range.first();
      if (range.first() == 0) {
        if (nodes == 1) {
          continue;
        }
        return Optional.of(given + ": only --nodes 1 chooses free ports");
      }
      if (range.first() < 0 || range.first() > PORT_MAX + 1 - count) {
        return Optional.of(
            nodes == 1
                ? "%s: give 1 to %d, or 0 for a free port".formatted(given, PORT_MAX)
                : "%s: the range of %d ports must lie within 1 to %d"
                    .formatted(given, count, PORT_MAX));
      }
      for (Range other : earlier) {
        if (Math.abs(other.first() - range.first()) < nodes) {
          String fault =
              nodes == 1
                  ? "give each its own port"
                  : "the ranges of %d ports overlap".formatted(nodes);
          return Optional.of(
              "%s %d and %s: %s".formatted(other.option(), other.first(), given, fault));
        }
      }
      earlier.add(range);
    }
    if (webhooks && redis != null && redis <= webhooks() && webhooks() < redis + nodes) {
      return Optional.of(
          "--redis-port %d: the sample shop needs port %d".formatted(redis, webhooks()));
    }
    return Optional.empty();
  }

  /** Returns an error line for each port that is in use. */
  List<String> taken(boolean webhooks) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      for (Range range : ranges()) {
        if (range.first() != 0) {
          addIfTaken(range.first() + i, range.protocol() + " of n" + (i + 1), range, lines);
        }
      }
    }
    if (webhooks) {
      addIfTaken(webhooks(), "webhooks of the sample shop", beforeWebhooks(), lines);
    }
    return lines;
  }

  /**
   * Returns the port of the sample shop, which follows the nodes' ports. It is the same in every
   * run, because compensations keep their URL.
   */
  int webhooks() {
    return beforeWebhooks().first() + nodes;
  }

  /** Returns why a server can't listen on a port; empty if it can. */
  static Optional<String> fault(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral(DemoNode.HOST), port));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private Range beforeWebhooks() {
    return ranges().get(http > raft ? 0 : 1);
  }

  private List<Range> ranges() {
    List<Range> ranges = new ArrayList<>();
    ranges.add(new Range("--http-port", "HTTP", http));
    ranges.add(new Range("--raft-port", "Raft", raft));
    if (redis != null) {
      ranges.add(new Range("--redis-port", "Redis", redis));
    }
    return ranges;
  }

  private static void addIfTaken(int port, String use, Range range, List<String> lines) {
    fault(port)
        .ifPresent(fault ->
            lines.add(
                "port %d (%s) is taken: %s; stop what uses it, or choose others with %s"
                    .formatted(port, use, fault, range.option())));
  }
}
