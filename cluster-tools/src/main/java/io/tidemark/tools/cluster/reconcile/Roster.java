package io.tidemark.tools.cluster.reconcile;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.JoiningMember;
import io.tidemark.http.api.cluster.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster that has a leader.
 *
 * @param index the log index of the configuration
 * @param joining the node that the leader is adding; null if there is none
 */
record Roster(String leader, long index, List<Roster.Entry> members, @Nullable String joining) {

  Roster {
    members = List.copyOf(members);
  }

  /** What is known of a member's process. */
  enum State {
    /** It runs Raft. */
    UP,
    /** It is silent or starting, and may well have its data. */
    DOWN,
    /** It reports itself that it has no data and waits to join this cluster. */
    EMPTY
  }

  /** One member. */
  record Entry(String name, String address, boolean votes, State state) {

    boolean isUp() {
      return state == State.UP;
    }
  }

  /** Returns the roster, unless the status is from a node that can't vouch for it. */
  static Optional<Roster> of(Cluster cluster) {
    String leader = cluster.leader();
    Long index = cluster.configurationIndex();
    if (leader == null || index == null) {
      return Optional.empty();
    }
    JoiningMember pending = cluster.pending();
    Roster roster =
        new Roster(
            leader,
            index,
            cluster.members().stream().map(Roster::entry).toList(),
            pending == null ? null : pending.name());
    boolean leads =
        cluster.members().stream()
            .anyMatch(member -> member.name().equals(leader) && "leader".equals(member.raftRole()));
    return leads && roster.member(cluster.self()).isPresent() && hasMajority(roster.voters())
        ? Optional.of(roster)
        : Optional.empty();
  }

  private static Entry entry(Member member) {
    State silent = Boolean.TRUE.equals(member.awaitsRejoin()) ? State.EMPTY : State.DOWN;
    return new Entry(
        member.name(),
        member.raftAddress(),
        "voter".equals(member.role()),
        "up".equals(member.state()) && member.raftRole() != null ? State.UP : silent);
  }

  static boolean hasMajority(List<Entry> voters) {
    return 2 * voters.stream().filter(Entry::isUp).count() > voters.size();
  }

  Optional<Entry> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  List<Entry> voters() {
    return members.stream().filter(Entry::votes).toList();
  }

  /** Returns the roster as it will be if the change succeeds. */
  Roster after(Change change) {
    if (change.action() == Change.Action.TRANSFER_LEADER) {
      return new Roster(change.node(), index, members, joining);
    }
    List<Entry> next = new ArrayList<>(members);
    next.removeIf(member -> member.name().equals(change.node()));
    if (change.action() == Change.Action.ADD || change.action() == Change.Action.PROMOTE) {
      next.add(new Entry(change.node(), change.address(), true, State.UP));
    }
    return new Roster(leader, index + 1, next, null);
  }
}
