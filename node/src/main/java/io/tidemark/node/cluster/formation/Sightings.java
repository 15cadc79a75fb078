package io.tidemark.node.cluster.formation;

import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.config.identity.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one process knows of its own disk's past, and of the other members' (ADR 41). It decides
 * whether a disk went back in time, and does no I/O. Thread-safe.
 *
 * <ol>
 *   <li>A process reports itself only once it {@linkplain #run runs}, and is a member.
 *   <li>A sighting is replaced only by one that includes it, so an older copy erases no evidence.
 *   <li>Evidence against this disk is kept, so a restart without its source doesn't clear it.
 *   <li>So is a {@link Dispute}.
 * </ol>
 */
public final class Sightings {

  /**
   * @param observer who or what has the sighting, for messages
   */
  public record Evidence(String observer, Sighting seen) {}

  /**
   * A voter has seen another history of a member than this node. One of the two may then have
   * followed an older copy, and their logs may differ even where terms and indexes agree.
   *
   * @param seen the voter's sighting of the member
   */
  public record Dispute(String voter, String member, Sighting seen) {}

  /**
   * What survives a restart.
   *
   * @param own the last process that ran on this disk
   * @param others by node name
   */
  public record Saved(
      @Nullable Sighting own,
      SortedMap<String, Sighting> others,
      @Nullable Evidence against,
      List<Dispute> disputes) {

    public static final Saved NOTHING = new Saved(null, new TreeMap<>(), null, List.of());

    public Saved {
      disputes = disputes == null ? List.of() : List.copyOf(disputes);
    }
  }

  private final @Nullable Sighting predecessor;
  private final SortedMap<String, Sighting> others;
  private final SortedMap<String, Dispute> disputes = new TreeMap<>();
  private @Nullable Evidence against;
  private @Nullable Sighting own;
  private boolean running;

  public Sightings(Saved saved) {
    this.predecessor = saved.own();
    this.others = new TreeMap<>(saved.others());
    this.against = saved.against();
    saved.disputes().forEach(dispute -> disputes.put(dispute.voter(), dispute));
  }

  /**
   * Describes the disk as this process found it. Nothing can be judged before this call.
   *
   * @param lastIndex the end of the log or the snapshot
   * @return why the disk is an older copy, by what it has saved itself
   */
  public synchronized Optional<String> begin(Identity identity, long nonce, long lastIndex) {
    List<Sighting.Start> starts = new ArrayList<>();
    long admissionIndex = Sighting.FOUNDER;
    long heldIndex = -1;
    if (identity.phase() == Identity.Phase.JOINING) {
      admissionIndex = identity.members().index();
    } else if (predecessor != null) {
      starts.addAll(predecessor.starts());
      admissionIndex = predecessor.admissionIndex();
      heldIndex = Math.min(predecessor.heldIndex(), lastIndex);
    }
    starts.add(new Sighting.Start(nonce, lastIndex));
    own =
        new Sighting(
            identity.clusterId(),
            starts.subList(Math.max(0, starts.size() - Sighting.STARTS_MAX), starts.size()),
            admissionIndex,
            identity.members().index(),
            heldIndex,
            0);
    return Optional.ofNullable(against)
        .flatMap(this::check)
        .or(() ->
            Optional.ofNullable(predecessor)
                .flatMap(before -> check(new Evidence("its file disk-history", before))));
  }

  /**
   * Notes that the start has passed all checks. {@link #saved} must be durable before Raft runs.
   */
  public synchronized void run() {
    running = true;
    against = null;
  }

  /** Returns why this disk is an older copy, if the sighting shows that. Changes nothing. */
  public synchronized Optional<String> check(Evidence evidence) {
    Sighting seen = evidence.seen();
    if (!own().lacks(seen)) {
      return Optional.empty();
    }
    if (own().isSameProcess(seen)) {
      return Optional.of(
          "%s has seen this very process further on, so it was resumed from an image of its memory"
              .formatted(evidence.observer()));
    }
    return Optional.of(
        "%s has seen it hold log index %d, %s"
            .formatted(
                evidence.observer(),
                seen.heldIndex(),
                own().knowsProcessOf(seen)
                    ? "but the log ended at %d at its next start".formatted(own().indexAfter(seen))
                    : "in a process that this directory knows nothing of"));
  }

  /** Like {@link #check}, but keeps the evidence, or learns from it what was committed. */
  public synchronized Optional<String> judge(String peer, Sighting seen) {
    Evidence evidence = new Evidence("node " + peer, seen);
    Optional<String> finding = check(evidence);
    if (finding.isPresent()) {
      against = evidence;
    } else if (own().knowsProcessOf(seen)) {
      advance(own().membersIndex(), seen.heldIndex());
    }
    return finding;
  }

  /** Records this process's progress, and returns a report that is later than all before it. */
  public synchronized Sighting advance(long membersIndex, long heldIndex) {
    Sighting before = own();
    own =
        new Sighting(
            before.clusterId(),
            before.starts(),
            before.admissionIndex(),
            Math.max(before.membersIndex(), membersIndex),
            Math.max(before.heldIndex(), heldIndex),
            before.serial() + 1);
    return own;
  }

  /** Returns the highest index that this disk has known to be committed. */
  public synchronized long heldIndex() {
    return own().heldIndex();
  }

  /** Records a peer's report of itself. */
  public synchronized void record(String peer, Sighting report) {
    if (report.clusterId().equals(own().clusterId())) {
      others.merge(peer, report, (known, _) -> report.lacks(known) ? known : report);
    }
  }

  /** Returns the sightings of the other members, by name. */
  public synchronized SortedMap<String, Sighting> others() {
    return new TreeMap<>(others);
  }

  /**
   * Compares a voter's sightings with this node's, which begins or ends a dispute with it.
   *
   * @param theirs empty if the voter has lost its directory
   * @param members only their histories begin a dispute
   */
  public synchronized void compare(
      String voter, Map<String, Sighting> theirs, Set<String> members) {
    Dispute before = disputes.get(voter);
    if (before != null && (sawOlderCopy(before) || contradicts(theirs, before.member()))) {
      return;
    }
    disputes.remove(voter);
    theirs.forEach((member, seen) -> {
      if (members.contains(member) && contradicts(theirs, member)) {
        disputes.putIfAbsent(voter, new Dispute(voter, member, seen));
      }
    });
  }

  /** Ends the disputes with nodes that are no longer voters. */
  public synchronized void retainDisputes(Set<String> voters) {
    disputes.values().removeIf(each -> !voters.contains(each.voter()) && !sawOlderCopy(each));
  }

  /** Returns why this node must not run Raft, even if the other side is out of reach. */
  public synchronized Optional<Dispute> dispute() {
    return disputes.values().stream().findFirst();
  }

  private boolean contradicts(Map<String, Sighting> theirs, String member) {
    Sighting ours = others.get(member);
    Sighting seen = theirs.get(member);
    return ours != null && seen != null && ours.contradicts(seen);
  }

  /**
   * Returns whether this node's side is known to be the later one, which began below the other.
   * Such a dispute never ends, because losing the better history doesn't make this one safe.
   */
  private boolean sawOlderCopy(Dispute dispute) {
    Sighting ours = others.get(dispute.member());
    return ours != null && ours.knowsProcessOf(dispute.seen());
  }

  /** Returns what to save. A start that is refused leaves no trace but the evidence. */
  public synchronized Saved saved() {
    return new Saved(
        running ? own : predecessor, others(), against, List.copyOf(disputes.values()));
  }

  private Sighting own() {
    return Objects.requireNonNull(own, "the process has not begun");
  }
}
