package io.tidemark.node.cluster.exchange;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.PendingMember;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests the node that is currently being added, which only the leader knows. */
public final class Pending {

  private Pending() {}

  /**
   * @param clusterId the sender's cluster
   * @param timeoutMillis how long to wait for the joining node to report its progress
   */
  public record Request(String clusterId, long timeoutMillis) {}

  /**
   * @param node null if no node is being added
   */
  public record Response(
      @Nullable String node,
      MemberStatus.@Nullable Role role,
      @Nullable String raftAddress,
      @Nullable String inPlaceOf,
      long lagEntries) {

    /** No node is being added. */
    public static final Response NONE = new Response(null, null, null, null, -1);

    public static Response of(Optional<PendingMember> pending) {
      return pending
          .map(member ->
              new Response(
                  member.name().value(),
                  member.role(),
                  member.raftAddress(),
                  member.inPlaceOf() == null ? null : member.inPlaceOf().value(),
                  member.lagEntries()))
          .orElse(NONE);
    }

    public Optional<PendingMember> member() {
      return node == null || role == null || raftAddress == null
          ? Optional.empty()
          : Optional.of(
              new PendingMember(
                  new NodeName(node),
                  role,
                  raftAddress,
                  inPlaceOf == null ? null : new NodeName(inPlaceOf),
                  lagEntries));
    }
  }
}
