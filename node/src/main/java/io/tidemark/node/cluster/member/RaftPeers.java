package io.tidemark.node.cluster.member;

import io.tidemark.node.cluster.exchange.PeerIdentity;
import io.tidemark.replica.ratis.PeerRoutes;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/** What the Raft server knows about each peer, and its connections to them. */
record RaftPeers(RaftServer server, RaftGroupId group, long startedAtIndex)
    implements PeerIdentity.Raft {

  /**
   * Ratis has no field for an application's data about a peer. It stores and replicates the address
   * for data streams, which Tidemark does not use, and so do older versions of Tidemark.
   */
  private static final String ADMITTED_AT = "admitted-at:";

  /**
   * Returns the peer, tagged with the log index of the configuration that it was admitted under.
   */
  static RaftPeer admittedAt(RaftPeer peer, long index) {
    return RaftPeer.newBuilder(peer).setDataStreamAddress(ADMITTED_AT + index).build();
  }

  @Override
  public long admittedAtIndex(String node) {
    RaftPeer peer;
    try {
      peer =
          server
              .getDivision(group)
              .getRaftConf()
              .getPeer(RaftPeerId.valueOf(node), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
    } catch (IOException closed) {
      return -1; // A closed server counts no responses.
    }
    String note = peer == null ? null : peer.getDataStreamAddress();
    return note != null && note.startsWith(ADMITTED_AT)
        ? Long.parseLong(note.substring(ADMITTED_AT.length()))
        : -1;
  }

  @Override
  public void reconnect(String node) {
    reconnect(server, node);
  }

  /** Reconnects asynchronously, because closing takes up to five seconds ({@code GrpcUtil}). */
  static void reconnect(RaftServer server, String node) {
    var _ =
        Thread.ofVirtual()
            .name("tidemark-reconnect-" + node)
            .start(() -> PeerRoutes.reconnect(server, RaftPeerId.valueOf(node)));
  }
}
