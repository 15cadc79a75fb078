package io.tidemark.simulation;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A model of what an issuer has in place of a replica: a lease, one voter at a time, and the rules
 * that it has loaded.
 *
 * <ol>
 *   <li>One poll runs at a time.
 *   <li>A poll confirms the rules, and is acknowledged, only after it has been applied.
 *   <li>After a gap, no rule or holding is kept.
 * </ol>
 */
final class VoterLink {

  private static final long CALL_MILLIS_MAX = 1_500;
  private static final long RETRY_MILLIS = 200;

  /** One request. Only its first response or its timeout counts. */
  private static final class Call {
    private boolean over;

    void end(Runnable action) {
      if (!over) {
        over = true;
        action.run();
      }
    }
  }

  private final World world;
  private final IssuingProcess process;
  private final Map<NamespaceName, Optional<NamespaceRecord>> loaded = new TreeMap<>();
  private final Set<NamespaceName> missing = new TreeSet<>();
  private Member voter;
  private long appliedIndex = -1;
  private boolean polling;
  private boolean watching;

  VoterLink(World world, IssuingProcess process) {
    this.world = world;
    this.process = process;
    this.voter = world.chance.oneOf(world.members);
  }

  Member voter() {
    return voter;
  }

  void register(String processNonce, Consumer<IncarnationNumber> onLeased) {
    Runnable retry =
        () -> {
          avoid(voter);
          process.later(RETRY_MILLIS, () -> register(processNonce, onLeased));
        };
    Consumer<Outcome> decided =
        outcome -> {
          if (outcome instanceof IssuerOutcome.Leased(IncarnationNumber number)) {
            onLeased.accept(number);
            poll();
          } else {
            retry.run();
          }
        };
    process
        .proposer()
        .propose(
            new IssuerCommand.Register(processNonce, "", "", ""),
            OutcomeCallback.of(decided, retry));
  }

  /** Returns the rule; null if it is absent, or not loaded until the next poll. */
  @Nullable NamespaceRecord namespace(NamespaceName name) {
    Optional<NamespaceRecord> known = loaded.get(name);
    if (known == null && process.serves()) {
      missing.add(name);
      poll();
    }
    return known == null ? null : known.orElse(null);
  }

  void poll() {
    if (polling) {
      return;
    }
    polling = true;
    HeldSince requestedAt = process.holdingFromNow();
    Feed.Poll poll = new Feed.Poll(process.incarnation(), appliedIndex, new TreeSet<>(missing));
    this.<Feed.Verdict>call(
        (feed, respond) -> feed.poll(poll, respond),
        verdict -> polled(verdict, requestedAt),
        this::pollEnded);
  }

  private void polled(Feed.Verdict verdict, HeldSince requestedAt) {
    world.trace.note("%s polled %s", process, verdict);
    switch (verdict) {
      case Feed.Verdict.Expired _ -> {
        world.coverage.saw(Happening.ISSUER_EXPIRED);
        process.fault("its lease has expired");
      }
      case Feed.Verdict.Renew _ -> {
        process.proposer().propose(new IssuerCommand.Renew(), OutcomeCallback.IGNORED);
        process.later(RETRY_MILLIS, this::pollEnded);
      }
      case Feed.Verdict.Confirmed update -> {
        if (world.scenario.mutant() == Mutant.POLL_COUNTED_BEFORE_APPLIED) {
          count(update, requestedAt);
          watch();
        }
        // Another thread applies the update, and it may be delayed.
        process.later(
            world.chance.between(0L, world.chance.percent(85) ? 2L : 800L),
            () -> {
              apply(update);
              count(update, requestedAt);
              pollEnded();
            });
      }
    }
  }

  private void apply(Feed.Verdict.Confirmed update) {
    if (update.gap() && world.scenario.mutant() != Mutant.HOLDINGS_KEPT_OVER_GAP) {
      if (!loaded.isEmpty()) {
        world.coverage.saw(Happening.POLL_WITH_GAP);
      }
      loaded.clear();
      process.sealRanges();
    }
    loaded.putAll(update.rules());
    missing.removeAll(update.rules().keySet());
  }

  private void count(Feed.Verdict.Confirmed update, HeldSince requestedAt) {
    appliedIndex = update.index();
    process.confirmedSince(requestedAt);
  }

  private void pollEnded() {
    polling = false;
    watch();
  }

  /** Acknowledges what has been applied, and waits for the next change. */
  private void watch() {
    if (watching) {
      return;
    }
    watching = true;
    long index = appliedIndex;
    this.<Boolean>call(
        (feed, respond) -> feed.watch(process.incarnation(), index, respond),
        this::watched,
        () -> watched(true));
  }

  private void watched(boolean changed) {
    watching = false;
    if (changed) {
      poll();
    } else {
      watch();
    }
  }

  private <A> void call(
      BiConsumer<Feed, Consumer<A>> request, Consumer<A> onResponse, Runnable onTimeout) {
    Member target = voter;
    Call call = new Call();
    Consumer<A> respond =
        response ->
            world.network.send(
                target,
                process.member(),
                () -> process.wake(() -> call.end(() -> onResponse.accept(response))));
    world.network.send(
        process.member(),
        target,
        () -> {
          Replica replica = target.replica();
          if (replica != null && target.isRunning()) {
            request.accept(replica.feed(), respond);
          }
        });
    process.later(
        CALL_MILLIS_MAX,
        () ->
            call.end(() -> {
              avoid(target);
              onTimeout.run();
            }));
  }

  private void avoid(Member failed) {
    if (failed == voter) {
      world.coverage.saw(Happening.ISSUER_SWITCHED_VOTER);
      voter = world.members.get((world.members.indexOf(failed) + 1) % world.members.size());
    }
  }
}
