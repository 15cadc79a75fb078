package io.tidemark.node.cluster.counter;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.cluster.read.Rounds;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.LeaderCounters;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.store.ScratchTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real rounds, route, confirmation and counters of one, three or five voters over the real
 * core, in one thread. A seed orders all messages, commits and elections. Deposed leaders go on
 * serving until they hear of a later term. {@link CounterCallers} sends the requests.
 */
final class CounterSimulation {

  /** A rule that is broken on purpose. */
  enum Mutant {
    NONE(""),
    NO_CONFIRMATION(CounterHistory.OUT_OF_ORDER),
    CONFIRMED_BEFORE_THE_REQUEST(CounterHistory.OUT_OF_ORDER),
    FORWARDED_VOTE_REUSED(CounterHistory.OUT_OF_ORDER),
    RANGE_USED_AFTER_ITS_MARK_MOVED(CounterHistory.OUT_OF_ORDER),
    RANGE_USED_IN_A_LATER_TERM(CounterHistory.OUT_OF_ORDER),
    RANGE_USED_BUT_NOT_SHOWN(CounterHistory.OUT_OF_ORDER),
    READ_IGNORES_THE_RANGE(CounterHistory.OUT_OF_ORDER),
    RETRY_GETS_ANOTHER_RANGE(CounterHistory.REPEATED),
    SET_IGNORES_THE_GAP(CounterHistory.EQUAL_SETS),
    SET_IGNORES_THE_LAST_TAKE(CounterHistory.EQUAL_SETS),
    SKIP_RECORDED_IN_ANY_TERM(CounterHistory.EQUAL_SETS),
    STAMP_ISSUED_BELOW_THE_MARK(CounterHistory.OUT_OF_ORDER),
    STAMP_IGNORED(TimestampCallers.WRONG_TIME);

    /** A part of the message of the violation that it causes. */
    final String violation;

    Mutant(String violation) {
      this.violation = violation;
    }
  }

  /** What most requests are, until the next election or change of load. */
  private enum Load {
    BUSY,
    QUIET,
    /** Nothing moves the mark, so it stays at the end of an earlier leader's range. */
    IDLE
  }

  private static final int STEPS = 3_000;

  private final Random random;
  private final Mutant mutant;
  private final TestingTicker ticker = new TestingTicker();
  private final FakeLog log = new FakeLog(ticker, "n1");

  /** What a replica does for each entry of the log. */
  private final List<Consumer<FakeLog>> committed = new ArrayList<>();

  private final List<Runnable> messages = new ArrayList<>();
  private final List<Voter> voters = new ArrayList<>();
  private final TestingNode bystander;
  private final CounterHistory history = new CounterHistory();
  private final CounterCallers callers;

  /** Takes the place of the callers if it is not null. */
  private final @Nullable TimestampCallers timestamps;

  /** Whether the cluster is still below the level of direct increments. */
  private final boolean upgrading;

  private Voter leader;
  private Voter committing;
  private Load load = Load.BUSY;

  CounterSimulation(long seed, Mutant mutant, Kind kind) {
    this.random = new Random(seed);
    this.mutant = mutant;
    upgrading = kind == Kind.SEQUENCE && random.nextInt(6) == 0;
    log.onApplied((entry, _) -> {
      committed.add(replica -> replica.submit(entry, 0));
      if (committing != null) {
        committing.apply(committed.size());
      }
    });
    bystander = new TestingNode("n1", log, ticker, new TestingClock());
    var namespace = bystander.put("orders", SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
    callers = new CounterCallers(bystander, namespace, messages::add, random, mutant, history);
    timestamps =
        kind == Kind.TIMESTAMP
            ? new TimestampCallers(bystander, messages::add, random, mutant)
            : null;
    for (int i = List.of(1, 3, 3, 3, 5).get(random.nextInt(5)); i > 0; i--) {
      voters.add(new Voter("v" + i));
    }
    leader = voters.getFirst();
    elect();
    voters.forEach(Voter::hearOfTheLeader);
  }

  /** Returns how often each path succeeded, or fails at the first wrong response. */
  Map<CounterHistory.Path, Integer> run() {
    CounterHistory checked = timestamps == null ? history : timestamps.history;
    for (int step = 0; step < STEPS; step++) {
      int choice = random.nextInt(1_000);
      Voter voter = voters.get(random.nextInt(voters.size()));
      if (choice < 560) {
        deliver();
      } else if (choice < 700) {
        voter.commit();
      } else if (choice < 950) {
        request(voter.rounds);
      } else if (choice < 972) {
        voter.hearOfTheLeader();
      } else if (choice < 977) {
        elect();
        changeLoad();
      } else if (choice < 980) {
        changeLoad();
      } else if (choice < 981) {
        callers.force();
      } else if (choice < 983) {
        voter.entries.next(FakeLog.Fate.LOSE_REPLY);
      } else if (choice < 999) {
        ticker.advanceMillis(random.nextBoolean() ? 10 : 300);
      } else {
        ticker.advanceMillis(10_000);
        voter.counters.sweep(voter.term());
      }
      assertTrue(checked.violations.isEmpty(), checked.violations::toString);
    }
    return checked.successes;
  }

  private void changeLoad() {
    load =
        List.of(Load.BUSY, Load.BUSY, Load.BUSY, Load.QUIET, Load.IDLE, Load.IDLE)
            .get(random.nextInt(6));
    if (load == Load.BUSY && timestamps == null) {
      // The leader only reserves ahead after a pause of other moves, and after many requests.
      ticker.advanceMillis(4_000);
      for (int i = 0; i < 30; i++) {
        callers.take(leader.rounds);
      }
    }
  }

  /** Delivers more while many wait, so that a request of many steps can end within a term. */
  private void deliver() {
    for (int i = messages.size() / 4; i >= 0 && !messages.isEmpty(); i--) {
      messages.remove(random.nextInt(messages.size())).run();
    }
  }

  private void elect() {
    long term = leader.term + 1;
    List<Voter> shuffled = new ArrayList<>(voters);
    Collections.shuffle(shuffled, random);
    leader.commitIndexWhenDeposed = committed.size();
    for (Voter voter : shuffled.subList(0, voters.size() / 2 + 1)) {
      voter.term = term;
      voter.leads = false;
    }
    leader = shuffled.getFirst();
    leader.leads = true;
    leader.knownLeader = leader;
    log.enterTerm(term);
    committed.add(
        replica -> replica.enterTerm(mutant == Mutant.RANGE_USED_IN_A_LATER_TERM ? 1 : term));
  }

  private void request(OrderedCounters rounds) {
    int choice = random.nextInt(100);
    if (timestamps != null) {
      timestamps.request(rounds, load == Load.IDLE);
    } else if (upgrading) {
      if (load == Load.IDLE || choice < 10) {
        callers.getFromLeader(rounds);
      } else if (choice < 11) {
        callers.release(rounds);
      } else {
        callers.take(rounds);
      }
    } else if (load == Load.BUSY && !callers.seeARange() && random.nextInt(20) > 0) {
      callers.take(rounds);
    } else if (choice < (load == Load.IDLE ? 60 : 8)) {
      callers.get(rounds);
    } else if (load == Load.IDLE || choice < 20) {
      callers.setAgain(rounds);
    } else if (choice < 25) {
      callers.set(rounds);
    } else if (choice < (load == Load.QUIET ? 90 : 32)) {
      callers.incrementDirectly(rounds);
    } else {
      callers.take(rounds);
    }
  }

  private final class Voter implements CounterRoute.Member, StateReader {
    final NodeName name;
    final FakeLog entries = log.sharing();
    final FakeLog replica = new FakeLog(ticker, "n1");
    final LeaderCounters counters = new LeaderCounters(this, this::term, ticker);
    final CounterRoute route =
        new CounterRoute(this, new ReadIndexes(new Raft()), counters, messages::add);
    final OrderedCounters rounds = Rounds.ofCounters(route::send, ticker);
    final Map<Voter, Long> firstVotes = new HashMap<>();
    long term;
    boolean leads;
    Voter knownLeader;
    int commitIndexWhenDeposed;
    int applied;

    Voter(String name) {
      this.name = new NodeName(name);
      // All propose as one process, because the log's cluster has only three names.
      Proposer proposer =
          new Proposer(
              entries,
              new NodeName("n1"),
              bystander.clock,
              ticker,
              bystander.limits,
              bystander.faults,
              1_000_000L * (1 + voters.size()),
              BatchTimer.IMMEDIATE);
      proposer.register(bystander.proposer.incarnation());
      entries.always(FakeLog.Fate.HOLD);
      counters.reserveWith(proposer);
    }

    void hearOfTheLeader() {
      term = leader.term;
      leads = equals(leader);
      knownLeader = leader;
    }

    /** Only the leader has applied an entry before it gets the reply. */
    void commit() {
      if (entries.held() > 0) {
        committing = equals(leader) ? this : null;
        entries.release(0);
        committing = null;
      }
    }

    void apply(long index) {
      while (applied < index) {
        committed.get(applied++).accept(replica);
      }
    }

    @Override
    public <R> R read(Function<? super View, R> query) {
      boolean hidesRanges = upgrading || mutant == Mutant.RANGE_USED_BUT_NOT_SHOWN;
      return replica.store().read(view -> query.apply(hidesRanges ? beforeUpgrade(view) : view));
    }

    private static View beforeUpgrade(View view) {
      ScratchTables earlier = new ScratchTables(view);
      earlier.putCluster(
          TestingNode.withFeatureLevel(view.cluster(), FeatureLevel.DIRECT_INCREMENTS - 1));
      return earlier;
    }

    @Override
    public NodeName self() {
      return name;
    }

    @Override
    public NodeName leader() {
      return knownLeader.name;
    }

    @Override
    public long term() {
      return mutant == Mutant.RANGE_USED_IN_A_LATER_TERM ? 1 : term;
    }

    @Override
    public CompletableFuture<Boolean> awaitApplied(long index, long timeoutMillis) {
      CompletableFuture<Boolean> reached = new CompletableFuture<>();
      if (applied >= index || (mutant == Mutant.RANGE_USED_AFTER_ITS_MARK_MOVED && applied > 0)) {
        reached.complete(true);
      } else {
        messages.add(() -> {
          apply(index);
          reached.complete(true);
        });
      }
      return reached;
    }

    @Override
    public CompletableFuture<?> forward(NodeName to, long ownTerm, List<CounterCall> group) {
      Voter addressee = knownLeader;
      long vote =
          switch (mutant) {
            case FORWARDED_VOTE_REUSED -> firstVotes.computeIfAbsent(addressee, _ -> ownTerm);
            case RANGE_USED_IN_A_LATER_TERM -> term;
            default -> ownTerm;
          };
      CompletableFuture<Void> answered = new CompletableFuture<>();
      messages.add(() ->
          addressee
              .route
              .serve(group, Map.of(name, vote))
              .thenRun(() -> messages.add(() -> answered.complete(null))));
      return answered;
    }

    private final class Raft implements ReadIndexes.Raft {
      private Map<NodeName, CompletableFuture<Long>> previous = Map.of();

      @Override
      public NodeName self() {
        return name;
      }

      @Override
      public boolean isLeaderReady() {
        return leads;
      }

      @Override
      public long term() {
        return term;
      }

      @Override
      public long commitIndex() {
        return Voter.this.equals(leader) ? committed.size() : commitIndexWhenDeposed;
      }

      @Override
      public boolean isMajority(Set<NodeName> members) {
        return mutant == Mutant.NO_CONFIRMATION || members.size() > voters.size() / 2;
      }

      @Override
      public Map<NodeName, CompletableFuture<Long>> askForTerms() {
        Map<NodeName, CompletableFuture<Long>> terms = new TreeMap<>();
        for (Voter other : voters) {
          if (!other.equals(Voter.this)) {
            CompletableFuture<Long> response = new CompletableFuture<>();
            terms.put(other.name, response);
            messages.add(() -> {
              long itsTerm = random.nextInt(50) == 0 ? -1 : other.term;
              messages.add(() -> response.complete(itsTerm));
            });
          }
        }
        var earlier = previous;
        previous = terms;
        return mutant == Mutant.CONFIRMED_BEFORE_THE_REQUEST ? earlier : terms;
      }
    }
  }
}
