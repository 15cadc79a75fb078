package io.tidemark.simulation;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Tables;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A member's copy of the replicated state, built from a snapshot and the log, plus the server's
 * retry cache. It lives in memory, so a restart creates a new one.
 */
final class Replica {

  private record CachedReplies(List<Reply> replies, long atMillis) {}

  private final World world;
  private final Member member;
  private final SimulatedStore store;
  private final Map<Logged.ClientCall, CachedReplies> retryCache = new HashMap<>();
  private final Feed feed;
  private long applied;
  private boolean damaged;

  Replica(World world, Member member, Snapshot snapshot) {
    this.world = world;
    this.member = member;
    this.store = snapshot.rows().copy();
    this.applied = snapshot.index();
    this.feed = new Feed(world, member, this, applied);
  }

  long applied() {
    return applied;
  }

  SimulatedStore store() {
    return store;
  }

  Feed feed() {
    return feed;
  }

  @Nullable NamespaceRecord namespace(NamespaceName name) {
    NamespaceRecord stored =
        store.table(NamespaceRecord.TABLE).get(new NamespaceKey(TenantId.DEFAULT, name));
    return stored == null || stored.deleted() ? null : stored;
  }

  /** Whether a row was lost since the rebuild. */
  boolean isDamaged() {
    return damaged;
  }

  void lose(LineKey line) {
    store.lose(line);
    damaged = true;
  }

  Snapshot snapshot() {
    return new Snapshot(applied, store.copy());
  }

  /**
   * Applies the entry after the last applied one.
   *
   * @return false if the replica noticed that it is damaged, and the member must halt
   */
  boolean apply(Logged logged) {
    List<Reply> replies;
    try {
      replies = store.write(tables -> decide(tables, logged));
    } catch (BrokenInvariantException e) {
      if (damaged) {
        return false;
      }
      throw new InvariantViolation(
          Invariant.APPLY_NEVER_THROWS, member.name() + " applied " + logged, e);
    } catch (IllegalArgumentException | IllegalStateException | ArithmeticException e) {
      throw new InvariantViolation(
          Invariant.APPLY_NEVER_THROWS, member.name() + " applied " + logged, e);
    }
    applied = logged.position().index();
    if (logged instanceof Logged.Commands commands) {
      retryCache.put(commands.call(), new CachedReplies(replies, world.scheduler.nowMillis()));
    }
    world.ledger.applied(member.name(), logged, replies, store);
    if (!world.issuers.isEmpty()) {
      feed.applied(replies);
    }
    return true;
  }

  /** Returns the cached reply to the call, unless it has expired. */
  @Nullable List<Reply> cachedReplies(Logged.ClientCall call) {
    CachedReplies cachedReplies = retryCache.get(call);
    return cachedReplies == null
            || world.scheduler.nowMillis() - cachedReplies.atMillis()
                > world.scenario.retryCacheMillis()
        ? null
        : cachedReplies.replies();
  }

  private List<Reply> decide(Tables tables, Logged logged) {
    return switch (logged) {
      case Logged.Commands commands ->
          world.scenario.mutant().decider().apply(tables, commands.position(), commands.entry());
      case Logged.Voters voters -> {
        ReplicatedState.changeMembers(
            tables, voters.position(), Membership.of(voters.names(), voters.listeners(), Map.of()));
        yield List.of();
      }
      case Logged.Nothing nothing -> {
        ReplicatedState.advance(tables, nothing.position());
        yield List.of();
      }
    };
  }
}
