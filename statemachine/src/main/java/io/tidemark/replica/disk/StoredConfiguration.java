package io.tidemark.replica.disk;

import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;

/**
 * The index and a checksum of the configuration in {@code raft-meta.conf}, which has no checksum of
 * its own. A corrupt file could omit members, and so make the quorum too small.
 *
 * @param index the log index of the configuration; -1 if there is none
 * @param checksum an order-independent CRC-32C over all fields of all members, as 8 hex digits;
 *     empty if unknown
 */
public record StoredConfiguration(long index, String checksum) {

  static final StoredConfiguration NONE = new StoredConfiguration(-1, "");

  static StoredConfiguration of(LogEntryProto entry) {
    RaftConfigurationProto configuration = entry.getConfigurationEntry();
    CRC32C crc = new CRC32C();
    Stream.of(
            lines("voter", configuration.getPeersList()),
            lines("voted", configuration.getOldPeersList()),
            lines("listens", configuration.getListenersList()),
            lines("listened", configuration.getOldListenersList()))
        .flatMap(lines -> lines)
        .sorted()
        .forEach(line -> crc.update(line.getBytes(StandardCharsets.UTF_8)));
    return new StoredConfiguration(entry.getIndex(), "%08x".formatted(crc.getValue()));
  }

  /** Returns the voters and listeners of a configuration, with their addresses. */
  public static Membership membersOf(RaftConfigurationProto configuration) {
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

  /** Returns this configuration if it has the index, or else one with an unknown checksum. */
  public StoredConfiguration at(long wanted) {
    return index == wanted ? this : new StoredConfiguration(wanted, "");
  }

  /** Returns whether the other configuration has the same index but a different checksum. */
  boolean contradicts(StoredConfiguration other) {
    return index == other.index
        && !checksum.isEmpty()
        && !other.checksum.isEmpty()
        && !checksum.equals(other.checksum);
  }

  private static Stream<String> lines(String role, List<RaftPeerProto> peers) {
    return peers.stream()
        .map(peer -> role + " " + HexFormat.of().formatHex(peer.toByteArray()) + "\n");
  }
}
