package io.tidemark.node.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.start.AddressBook;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster move on a node that had missed the last changes of the members. */
class MissedChangeMoveTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final String CLUSTER = new UUID(1, 2).toString();

  @TempDir Path root;

  @Test
  void addressesFromBeforeTheMoveAreTranslatedAndLaterOnesAreNot() throws Exception {
    SortedMap<NodeName, HostPort> moved = peers(8001, 8002, 8003, 8004);
    try (DataDirectory directory = DataDirectory.open(root, N1)) {
      directory.record(Identity.prepared(CLUSTER, N1, peers(8001, 8002, 8003), null).formed());
      AddressBook addressBook = AddressBook.open(directory.addresses());
      addressBook.begin(peers(7001, 7002, 7003), moved, 9);
      MembershipWatch watch =
          new MembershipWatch(
              directory,
              addressBook,
              fault -> fail(fault.toString()),
              new PeerTransport(PeerTls.OFF, InstantSource.system()));

      // While this node was down, n3 moved and n4 was added.
      watch.onMembership(state(9, peers(7001, 7002, 7013, 7004)));
      assertEquals(moved, directory.identity().orElseThrow().members().peers());
      assertEquals(
          "127.0.0.1:8004",
          AddressBook.open(directory.addresses()).current("n4", "127.0.0.1:7004"));

      SortedMap<NodeName, HostPort> later = peers(8001, 8002, 8003, 9004);
      watch.onMembership(state(20, later));
      assertEquals(later, directory.identity().orElseThrow().members().peers());
    }
  }

  private static SortedMap<NodeName, HostPort> peers(int... ports) {
    SortedMap<NodeName, HostPort> peers = new TreeMap<>();
    for (int port : ports) {
      peers.put(new NodeName("n" + (peers.size() + 1)), new HostPort("127.0.0.1", port));
    }
    return peers;
  }

  private static ClusterRecord state(long index, SortedMap<NodeName, HostPort> peers) {
    SortedMap<NodeName, String> addresses = new TreeMap<>();
    peers.forEach((name, address) -> addresses.put(name, address.toString()));
    ClusterRecord genesis = ClusterRecord.genesis(CLUSTER);
    return new ClusterRecord(
        genesis.clusterId(),
        genesis.epoch(),
        genesis.featureLevel(),
        genesis.applied(),
        genesis.replicatedTimeMillis(),
        genesis.nextIncarnation(),
        genesis.nextNamespaceNumber(),
        genesis.rows(),
        genesis.rowsMax(),
        new Membership(index, new TreeSet<>(peers.keySet()), new TreeSet<>(), addresses),
        genesis.clockMillis(),
        genesis.current(),
        genesis.secret(),
        genesis.lineage(),
        EpochFloor.NONE);
  }
}
