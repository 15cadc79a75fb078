package io.tidemark.node.tls;

import io.tidemark.core.NodeName;
import io.tidemark.node.config.HostPort;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Which node is to be found at an address. An address may go to another name, and then both are
 * expected there. Safe for use by many threads.
 */
final class Whereabouts {

  private final Map<HostPort, Set<NodeName>> expected = new ConcurrentHashMap<>();

  void expect(NodeName node, HostPort address) {
    var _ = expected.computeIfAbsent(address, _ -> new ConcurrentSkipListSet<>()).add(node);
  }

  /** Empty if nobody is known to be there. */
  Set<NodeName> at(HostPort address) {
    return Collections.unmodifiableSet(expected.getOrDefault(address, Set.of()));
  }
}
