package io.tidemark.replica.ratis;

import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries a voter gets while a joint configuration removes it: only those that a
 * majority of the new voters has stored.
 *
 * <p>Such a voter can't lead (see {@link ElectionRole}), and refuses its vote to a shorter log. If
 * it had the only longest log when the leader failed, an election that needs its vote would never
 * end. With this rule, every majority of the new voters contains one whose log is as long.
 *
 * <p>No commit waits for the rule forever, because each needs that majority anyway.
 */
final class LeavingVoter {

  static final long UNLIMITED = Long.MAX_VALUE;

  private LeavingVoter() {}

  /**
   * Returns the last index that a follower may get; {@link #UNLIMITED} unless it is leaving.
   *
   * @param storedIndex the last index that a voter, which may be the leader, is known to have
   *     stored
   */
  static long lastIndexFor(
      RaftPeerId follower,
      RaftConfiguration configuration,
      ToLongFunction<RaftPeerId> storedIndex) {
    if (!ElectionRole.isBeingRemoved(configuration, follower)) {
      return UNLIMITED;
    }
    Collection<RaftPeer> voters = configuration.getCurrentPeers();
    long[] stored = voters.stream().map(RaftPeer::getId).mapToLong(storedIndex).sorted().toArray();
    return stored[(stored.length - 1) / 2];
  }

  /**
   * Cuts a request's entries short. Returns null if it had entries, and none is left.
   *
   * @param configurationIndex the index of the configuration that {@code lastIndex} is based on.
   *     Ratis appends a configuration before it adopts it, so the request may contain a later one,
   *     which has to wait
   */
  static @Nullable AppendEntriesRequestProto limit(
      AppendEntriesRequestProto request, long lastIndex, long configurationIndex) {
    List<LogEntryProto> entries = request.getEntriesList();
    for (int count = 0; count < entries.size(); count++) {
      LogEntryProto entry = entries.get(count);
      if (entry.getIndex() > lastIndex
          || (entry.hasConfigurationEntry() && entry.getIndex() > configurationIndex)) {
        return count == 0
            ? null
            : request.toBuilder()
                .clearEntries()
                .addAllEntries(entries.subList(0, count))
                .setLeaderCommit(Math.min(request.getLeaderCommit(), entry.getIndex() - 1))
                .build();
      }
    }
    return request;
  }
}
