package io.tidemark.simulation;

import io.tidemark.core.command.Reply;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A model of a voter's service to issuers: its latest changes, polls, watches and acknowledgements.
 * It lives in memory, with the replica.
 */
final class Feed {

  /** Small, so that an issuer soon falls behind it. */
  private static final int KEPT_MAX = 2;

  private static final long WATCH_MILLIS = 1_000;
  private static final long READ_LOOK_MILLIS = 20;
  private static final int READ_LOOKS_MAX = 60;

  /** The response to a poll. */
  sealed interface Verdict {
    /**
     * @param rules those that have changed or were requested; empty for one that doesn't exist
     */
    record Confirmed(long index, boolean gap, Map<NamespaceName, Optional<NamespaceRecord>> rules)
        implements Verdict {}

    record Renew() implements Verdict {}

    record Expired() implements Verdict {}
  }

  /** An issuer's linearizable read. */
  record Poll(IncarnationNumber issuer, long sinceIndex, Set<NamespaceName> missing) {}

  private record Kept(long index, NamespaceName namespace) {}

  private final World world;
  private final Member member;
  private final Replica replica;
  private final Deque<Kept> kept = new ArrayDeque<>();
  private final Map<IncarnationNumber, Long> acknowledged = new HashMap<>();
  private final Set<Consumer<Boolean>> watches = new LinkedHashSet<>();
  private long completeAfterIndex;
  private long latestIndex;

  Feed(World world, Member member, Replica replica, long snapshotIndex) {
    this.world = world;
    this.member = member;
    this.replica = replica;
    this.completeAfterIndex = Math.max(0, snapshotIndex);
    this.latestIndex = completeAfterIndex;
  }

  /** Records the changes of the entry that the replica has just applied. */
  void applied(List<Reply> replies) {
    for (Reply reply : replies) {
      switch (reply.outcome()) {
        case NamespaceOutcome.NamespacePut put -> changed(put.namespace());
        case NamespaceOutcome.NamespaceDeleted deleted -> changed(deleted.tombstone());
        default -> {}
      }
    }
  }

  private void changed(NamespaceRecord rule) {
    long index = replica.applied();
    kept.add(new Kept(index, rule.name()));
    if (kept.size() > KEPT_MAX) {
      completeAfterIndex = kept.remove().index();
    }
    latestIndex = index;
    watches.forEach(watch -> watch.accept(true));
    watches.clear();
    if (member == world.raft.leader()) {
      world.scheduler.after(world.chance.between(1L, 300L), () -> reportInForce(rule, index));
    }
  }

  /** Tells the client which of the listed issuers no reachable voter vouches for. */
  private void reportInForce(NamespaceRecord rule, long index) {
    if (!isServing()) {
      return;
    }
    Set<IncarnationNumber> pending = new TreeSet<>();
    if (world.scenario.mutant() != Mutant.IN_FORCE_OMITS_ISSUERS) {
      pending.addAll(IssuerRecord.live(replica.store()).keySet());
    }
    for (Member voter : world.running()) {
      Replica theirs = voter.replica();
      if (theirs != null && theirs.applied() >= index && world.network.connected(member, voter)) {
        pending.removeIf(issuer -> theirs.feed().hasAcknowledged(issuer, index));
      }
    }
    world.trace.note(
        "generation %d of %s is in force, except on %s", rule.generation(), rule.name(), pending);
    world.ledger.reportedInForce(rule, pending);
  }

  private boolean hasAcknowledged(IncarnationNumber issuer, long index) {
    return acknowledged.getOrDefault(issuer, -1L) >= Math.min(index, latestIndex);
  }

  /** Responds with whether there is a change after the index, as soon as there is one. */
  void watch(IncarnationNumber issuer, long appliedIndex, Consumer<Boolean> respond) {
    acknowledged.put(issuer, appliedIndex);
    if (latestIndex > appliedIndex) {
      respond.accept(true);
      return;
    }
    watches.add(respond);
    world.scheduler.after(
        WATCH_MILLIS,
        () -> {
          if (isServing() && watches.remove(respond)) {
            respond.accept(false);
          }
        });
  }

  /** Responds after a linearizable read, or not at all. */
  void poll(Poll poll, Consumer<Verdict> respond) {
    world.raft.readIndex(
        member.processes().getFirst(),
        index -> reach(index, READ_LOOKS_MAX, () -> respond.accept(verdict(poll, index))));
  }

  private void reach(long index, int looks, Runnable reached) {
    if (isServing() && replica.applied() >= index) {
      reached.run();
    } else if (looks > 0) {
      world.scheduler.after(READ_LOOK_MILLIS, () -> reach(index, looks - 1, reached));
    }
  }

  private Verdict verdict(Poll poll, long index) {
    IssuerRecord issuer = replica.store().table(IssuerRecord.TABLE).get(poll.issuer());
    if (issuer == null || issuer.leaseLeftMillis(replica.store()) == 0) {
      return new Verdict.Expired();
    }
    if (!issuer.mayConfirm(replica.store())
        && world.scenario.mutant() != Mutant.CONFIRMED_WITH_SHORT_LEASE) {
      return new Verdict.Renew();
    }
    boolean gap = poll.sinceIndex() < completeAfterIndex;
    Set<NamespaceName> names = new TreeSet<>(poll.missing());
    for (Kept change : kept) {
      if (!gap && change.index() > poll.sinceIndex()) {
        world.coverage.saw(Happening.POLL_WITH_CHANGES);
        names.add(change.namespace());
      }
    }
    Map<NamespaceName, Optional<NamespaceRecord>> rules = new TreeMap<>();
    names.forEach(name -> rules.put(name, Optional.ofNullable(replica.namespace(name))));
    return new Verdict.Confirmed(index, gap, rules);
  }

  private boolean isServing() {
    return member.isRunning() && member.replica() == replica;
  }
}
