package io.tidemark.node.cluster.member;

import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberChange.Verdict;
import io.tidemark.node.config.HostPort;
import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Validates and plans a membership change, based on the current members and their health. */
final class ChangePlan {

  /**
   * Every reservation waits for a majority, and more than seven voters add little fault tolerance.
   */
  static final int VOTERS_MAX = 7;

  static final int LISTENERS_MAX = 7;

  /** The limit on names that were ever members. Each stays in the replicated state. */
  static final int NAMES_MAX = 1_000;

  /** A listener that lags further is not promoted, because commits might have to wait for it. */
  static final long LAG_ENTRIES_MAX = 1_000;

  private final NodeName self;
  private final ClusterAccess cluster;

  /** Requests to other nodes that planning needs. Every method may block for a bounded time. */
  interface ClusterAccess {

    /** Returns how many entries each responding member lags behind the commit index. */
    SortedMap<NodeName, Long> lagEntries();

    /**
     * Checks that a node is waiting to join this cluster, and allows it to start Raft.
     *
     * @param listener whether it joins as a non-voting member
     */
    Admission admit(NodeName node, HostPort address, boolean listener, Membership members);

    /** Returns a refusal if a listener can't write the archive, or else null. */
    @Nullable Refused checkArchive(NodeName listener);
  }

  /** Whether a node may be added now. */
  sealed interface Admission {}

  /** The result of planning. */
  sealed interface Plan {}

  /** The membership is already as requested. */
  record Done() implements Plan {}

  /** The change is not allowed. */
  record Refused(Verdict verdict, String detail) implements Plan, Admission {}

  /** The leader itself is being removed, so it must transfer leadership first. */
  record LeaveFirst() implements Plan {}

  /**
   * The Raft configuration to set, provided that {@code before} is still current.
   *
   * @param joins the node that is added, or null
   * @param leaves the address of the node that is removed, or null
   */
  record Change(
      Membership before,
      SortedSet<NodeName> voters,
      SortedSet<NodeName> listeners,
      @Nullable Joining joins,
      @Nullable HostPort leaves)
      implements Plan {}

  /**
   * Two changes, of which the first must commit before the second begins. One joint configuration
   * isn't safe: a new Ratis leader keeps only its new half, even if it was never committed, and the
   * majorities of the two halves need not overlap.
   */
  record Replacement(Change addition, Change removal) implements Plan {}

  /**
   * A node that is being added.
   *
   * @param admittedAtIndex the log index of the configuration at its admission, which does not
   *     contain the node
   */
  record Joining(NodeName node, HostPort address, long admittedAtIndex) implements Admission {}

  ChangePlan(NodeName self, ClusterAccess cluster) {
    this.self = self;
    this.cluster = cluster;
  }

  /**
   * Plans a change.
   *
   * @param members the membership that a majority has just confirmed
   */
  Plan plan(MemberChange change, Membership members) {
    Plan plan =
        switch (change.action()) {
          case ADD -> add(change.node(), change.address(), false, members);
          case ADD_LISTENER -> add(change.node(), change.address(), true, members);
          case PROMOTE -> promote(change.node(), members);
          case REMOVE -> remove(change.node(), members);
          case REPLACE -> replace(change.node(), change.by(), change.address(), members);
        };
    boolean expected =
        change.expectedIndex() == MemberChange.ANY_INDEX
            || change.expectedIndex() == members.index()
            || isHalfDone(change, members);
    if (!(plan instanceof Change planned)) {
      return plan;
    }
    return expected
        ? oneVoterAtATime(planned)
        : new Refused(
            Verdict.CONFLICT,
            "the membership has changed in the meantime: its configuration is at log index %d, not %d; check the members and retry"
                .formatted(members.index(), change.expectedIndex()));
  }

  /** A retried replacement expects the configuration from before its own first half. */
  private static boolean isHalfDone(MemberChange change, Membership members) {
    NodeName by = change.by();
    return by != null && members.voters().contains(by);
  }

  private static Plan oneVoterAtATime(Change change) {
    Membership before = change.before();
    SortedSet<NodeName> both = new TreeSet<>(before.voters());
    both.addAll(change.voters());
    if (both.equals(before.voters()) || both.equals(change.voters())) {
      return change;
    }
    Membership between = Membership.of(both, change.listeners(), before.addresses());
    return new Replacement(
        new Change(before, both, change.listeners(), change.joins(), null),
        new Change(between, change.voters(), change.listeners(), null, change.leaves()));
  }

  private Plan add(
      NodeName node, @Nullable HostPort address, boolean listener, Membership members) {
    if (address == null) {
      return new Refused(Verdict.UNFIT, "an address is required to add a node");
    }
    Refused unfit = checkAddress(node, address, members);
    if (unfit != null) {
      return unfit;
    }
    if (members.contains(node)) {
      return listener && members.voters().contains(node)
          ? new Refused(Verdict.UNFIT, "%s is already a voter".formatted(node))
          : listener || members.voters().contains(node)
              ? new Done()
              : new Refused(Verdict.UNFIT, "%s is already a listener; promote it".formatted(node));
    }
    if (!listener && members.voters().size() >= VOTERS_MAX) {
      return tooManyVoters();
    }
    return switch (cluster.admit(node, address, listener, members)) {
      case Refused refused -> refused;
      case Joining joining ->
          new Change(
              members,
              listener ? members.voters() : with(members.voters(), node),
              listener ? with(members.listeners(), node) : members.listeners(),
              joining,
              null);
    };
  }

  /** Returns why a node can't be a member at the given address, or null if it can. */
  private @Nullable Refused checkAddress(NodeName node, HostPort address, Membership members) {
    String known = members.addresses().get(node);
    for (NodeName other : members.addresses().keySet()) {
      if (!other.equals(node)
          && members.contains(other)
          && address.toString().equals(members.addresses().get(other))) {
        return new Refused(Verdict.UNFIT, "node %s is at %s already".formatted(other, address));
      }
    }
    if (known != null && !known.equals(address.toString()) && members.contains(node)) {
      // 'tidemark member move' recognizes this refusal by its own name.
      return new Refused(
          Verdict.UNFIT,
          "node %s is a member at %s; to change its address, run: tidemark member move %s %s"
              .formatted(node, known, node, address));
    }
    return members.listeners().size() >= LISTENERS_MAX
            || (known == null && members.addresses().size() >= NAMES_MAX)
        ? new Refused(
            Verdict.UNFIT,
            "the cluster has %d listeners (limit %d) and has used %d node names (limit %d); remove a member, or reuse a former name"
                .formatted(
                    members.listeners().size(),
                    LISTENERS_MAX,
                    members.addresses().size(),
                    NAMES_MAX))
        : null;
  }

  private static Refused tooManyVoters() {
    return new Refused(
        Verdict.UNFIT,
        "a cluster can have at most %d voters; every reservation waits for a majority of them"
            .formatted(VOTERS_MAX));
  }

  private Plan promote(NodeName node, Membership members) {
    if (members.voters().contains(node)) {
      return new Done();
    }
    Refused unfit = checkPromotable(node, members);
    if (unfit != null) {
      return unfit;
    }
    if (members.voters().size() >= VOTERS_MAX) {
      return tooManyVoters();
    }
    return checkQuorum(
        new Change(
            members, with(members.voters(), node), without(members.listeners(), node), null, null));
  }

  private Plan remove(NodeName node, Membership members) {
    if (!members.contains(node)) {
      return members.addresses().containsKey(node) ? new Done() : unknown(node, members);
    }
    return leaving(
        node, members, without(members.voters(), node), without(members.listeners(), node), null);
  }

  private Plan replace(
      NodeName old, @Nullable NodeName by, @Nullable HostPort address, Membership members) {
    if (by == null || by.equals(old)) {
      return new Refused(Verdict.UNFIT, "the replacement for a voter must have a different name");
    }
    if (!members.contains(old) && members.voters().contains(by)) {
      return new Done();
    }
    if (!members.voters().contains(old)) {
      return members.contains(old)
          ? new Refused(Verdict.UNFIT, "%s is a listener; remove it, and add %s".formatted(old, by))
          : unknown(old, members);
    }
    if (members.voters().contains(by)) {
      // With the address, this is a retry. A name alone may be a typo.
      return address != null && address.toString().equals(members.addresses().get(by))
          ? remove(old, members)
          : new Refused(
              Verdict.UNFIT,
              "%s is already a voter; to finish an interrupted replacement, run: tidemark member remove %s"
                  .formatted(by, old));
    }
    SortedSet<NodeName> voters = with(without(members.voters(), old), by);
    if (address == null || members.contains(by)) {
      Refused unfit = checkPromotable(by, members);
      return unfit != null
          ? unfit
          : leaving(old, members, voters, without(members.listeners(), by), null);
    }
    Refused unfit = checkAddress(by, address, members);
    if (unfit != null) {
      return unfit;
    }
    // A leader that leaves first doesn't admit the new node; its successor does.
    Admission admission =
        leavesFirst(old, members)
            ? new Joining(by, address, members.index())
            : cluster.admit(by, address, false, members);
    return switch (admission) {
      case Refused refused -> refused;
      case Joining joining -> leaving(old, members, voters, members.listeners(), joining);
    };
  }

  private Plan leaving(
      NodeName node,
      Membership members,
      SortedSet<NodeName> voters,
      SortedSet<NodeName> listeners,
      @Nullable Joining joins) {
    if (voters.isEmpty()) {
      return new Refused(
          Verdict.QUORUM_AT_RISK,
          "%s is the only voter; to shut down the cluster, stop its nodes".formatted(node));
    }
    String address = members.addresses().get(node);
    Plan plan =
        checkQuorum(
            new Change(
                members,
                voters,
                listeners,
                joins,
                address == null ? null : HostPort.parse(address)));
    return plan instanceof Change && leavesFirst(node, members) ? new LeaveFirst() : plan;
  }

  /** The only voter has no successor until its replacement has been added. */
  private boolean leavesFirst(NodeName leaving, Membership members) {
    return leaving.equals(self) && members.voters().size() > 1;
  }

  /** Returns why a listener can't become a voter now, or null if it can. */
  private @Nullable Refused checkPromotable(NodeName node, Membership members) {
    if (!members.listeners().contains(node)) {
      return unknown(node, members);
    }
    Long lag = cluster.lagEntries().get(node);
    if (lag == null) {
      return new Refused(Verdict.NOT_YET, "%s does not respond; start it".formatted(node));
    }
    return lag > LAG_ENTRIES_MAX
        ? new Refused(
            Verdict.NOT_YET,
            "%s is %d log entries behind, and the limit is %d; wait until it has caught up"
                .formatted(node, lag, LAG_ENTRIES_MAX))
        : cluster.checkArchive(node);
  }

  /** Refuses the change unless a majority of the new voters is responding. */
  private Plan checkQuorum(Change set) {
    SortedSet<NodeName> down = new TreeSet<>(set.voters());
    down.removeAll(cluster.lagEntries().keySet());
    Joining joins = set.joins();
    if (joins != null) {
      down.remove(joins.node());
    }
    int up = set.voters().size() - down.size();
    int majority = set.voters().size() / 2 + 1;
    return up >= majority
        ? set
        : new Refused(
            Verdict.QUORUM_AT_RISK,
            "the voters would be %s, but %s do not respond, and %d of %d are not a majority; start them, or remove them first"
                .formatted(set.voters(), down, up, set.voters().size()));
  }

  private static Refused unknown(NodeName node, Membership members) {
    SortedSet<NodeName> all = new TreeSet<>(members.voters());
    all.addAll(members.listeners());
    return new Refused(
        Verdict.UNKNOWN_MEMBER,
        "%s is not a member of this cluster, which has %s".formatted(node, all));
  }

  private static SortedSet<NodeName> with(Collection<NodeName> names, NodeName name) {
    SortedSet<NodeName> all = new TreeSet<>(names);
    all.add(name);
    return all;
  }

  private static SortedSet<NodeName> without(Collection<NodeName> names, NodeName name) {
    SortedSet<NodeName> rest = new TreeSet<>(names);
    rest.remove(name);
    return rest;
  }
}
