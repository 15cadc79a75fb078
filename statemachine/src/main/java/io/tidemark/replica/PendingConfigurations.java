package io.tidemark.replica;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.jspecify.annotations.Nullable;

/**
 * Holds the configurations that Ratis has reported until the apply thread reaches them. Ratis can
 * report one during a snapshot installation while another thread applies entries, so only log order
 * determines when it takes effect. Configurations at or before the applied position are removed.
 * The rest are bounded by the few that one installation brings.
 */
final class PendingConfigurations {

  private final ConcurrentSkipListMap<Long, Seen> byIndex = new ConcurrentSkipListMap<>();

  private record Seen(LogPosition position, Membership members) {}

  static Membership membersOf(RaftConfigurationProto configuration) {
    SortedMap<NodeName, String> voters = addresses(configuration.getPeersList());
    SortedMap<NodeName, String> listeners = addresses(configuration.getListenersList());
    SortedMap<NodeName, String> all = new TreeMap<>(voters);
    all.putAll(listeners);
    return Membership.of(voters.keySet(), listeners.keySet(), all);
  }

  private static SortedMap<NodeName, String> addresses(List<RaftPeerProto> peers) {
    SortedMap<NodeName, String> addresses = new TreeMap<>();
    peers.forEach(
        peer -> addresses.put(new NodeName(peer.getId().toStringUtf8()), peer.getAddress()));
    return addresses;
  }

  void add(LogPosition position, Membership members) {
    byIndex.put(position.index(), new Seen(position, members));
  }

  /** Returns the entry's membership, or null if the entry is not a configuration. */
  @Nullable Membership take(LogPosition position) {
    Seen seen = byIndex.get(position.index());
    byIndex.headMap(position.index(), true).clear();
    return seen != null && seen.position().equals(position) ? seen.members() : null;
  }
}
