package io.tidemark.replica.ratis;

import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Lets a member run for election if, and only if, its last configuration lists it as a voter. Of a
 * joint configuration, the new half counts. Ratis differs in two ways:
 *
 * <ol>
 *   <li>A new or promoted voter may not run before the change is complete. If it has the longest
 *       log, nobody can win.
 *   <li>A voter that is being removed does run, and then closes its server. The joint configuration
 *       may still need its vote.
 * </ol>
 */
public final class ElectionRole {

  private static final String REASON = "its configuration";

  private ElectionRole() {}

  /** Call this once the server has started, and whenever its configuration may have changed. */
  public static void update(RaftServer.Division division, Admission admission) throws IOException {
    synchronized (division) {
      DivisionInfo info = division.getInfo();
      if (!RatisInternals.hasStarted(division)
          || !info.isAlive()
          || info.isLeader()
          || info.isCandidate()) {
        return;
      }
      RaftConfiguration configuration = division.getRaftConf();
      boolean listens =
          contains(configuration.getCurrentPeers(RaftPeerRole.LISTENER), division.getId());
      if (admission.precedes(configuration)
          && (listens || isVoter(configuration, division.getId()))) {
        runAs(division, listens ? RaftPeerRole.LISTENER : RaftPeerRole.FOLLOWER);
      } else if (info.isFollower()) {
        RatisInternals.call(RatisInternals.STOP_TIMER, roleOf(division));
      }
    }
  }

  static boolean isVoter(RaftConfiguration configuration, RaftPeerId member) {
    return contains(configuration.getCurrentPeers(), member);
  }

  /** Returns whether the member is a voter only by a change that may yet be abandoned. */
  static boolean isBeingAdded(RaftConfiguration configuration, RaftPeerId member) {
    Collection<RaftPeer> before = configuration.getPreviousPeers();
    return !before.isEmpty() && !contains(before, member);
  }

  /** Returns whether the member is a voter only in the old half of a joint configuration. */
  static boolean isBeingRemoved(RaftConfiguration configuration, RaftPeerId member) {
    Collection<RaftPeer> before = configuration.getPreviousPeers();
    return !before.isEmpty() && contains(before, member) && !isVoter(configuration, member);
  }

  private static void runAs(RaftServer.Division division, RaftPeerRole wanted) throws IOException {
    if (division.getInfo().getCurrentRole() != wanted) {
      RatisInternals.call(RatisInternals.SET_ROLE, division, wanted, REASON);
    }
    ((LifeCycle) RatisInternals.read(RatisInternals.DIVISION_LIFE_CYCLE, division))
        .compareAndTransition(LifeCycle.State.STARTING, LifeCycle.State.RUNNING);
    Object role = roleOf(division);
    if (((AtomicReference<?>) RatisInternals.read(RatisInternals.ROLE_TIMER, role)).get() == null) {
      RatisInternals.call(RatisInternals.START_TIMER, role, division, REASON);
    }
  }

  private static Object roleOf(RaftServer.Division division) {
    return RatisInternals.read(RatisInternals.DIVISION_ROLE, division);
  }

  private static boolean contains(Collection<RaftPeer> peers, RaftPeerId member) {
    return peers.stream().anyMatch(peer -> peer.getId().equals(member));
  }
}
