package io.tidemark.node.cluster.counter;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Entry;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.LeaderCounters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Runs the real rounds, route, confirmation and counters of one, three or five voters over the real
 * core, in one thread. A seed orders all messages, commits and elections. Deposed leaders go on
 * serving until they hear of a later term.
 */
final class CounterSimulation {

  /** A rule that is broken on purpose. */
  enum Mutant {
    NONE,
    NO_CONFIRMATION,
    CONFIRMED_BEFORE_THE_REQUEST,
    FORWARDED_VOTE_REUSED,
    RANGE_USED_AFTER_ITS_MARK_MOVED,
    RANGE_USED_IN_A_LATER_TERM
  }

  private static final int STEPS = 3_000;

  private final Random random;
  private final Mutant mutant;
  private final TestingTicker ticker = new TestingTicker();
  private final FakeLog log = new FakeLog(ticker, "n1");
  private final List<Entry> committed = new ArrayList<>();
  private final List<Runnable> messages = new ArrayList<>();
  private final List<Voter> voters = new ArrayList<>();
  private final TestingNode bystander;
  private final NamespaceRecord namespace;
  private final Set<Long> issued = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private Voter leader;
  private Voter committing;

  /** No response so far allows a value below this. */
  private long seen;

  private int takes;

  CounterSimulation(long seed, Mutant mutant) {
    this.random = new Random(seed);
    this.mutant = mutant;
    log.onApplied((entry, _) -> {
      committed.add(entry);
      if (committing != null) {
        committing.apply(committed.size());
      }
    });
    bystander = new TestingNode("n1", log, ticker, new TestingClock());
    namespace = bystander.put("orders", SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC));
    for (int i = List.of(1, 3, 3, 3, 5).get(random.nextInt(5)); i > 0; i--) {
      voters.add(new Voter("v" + i));
    }
    leader = voters.getFirst();
    elect();
    voters.forEach(Voter::hearOfTheLeader);
  }

  /** Returns how many responses had values, or fails at one that is repeated or out of order. */
  int run() {
    boolean onlyReads = false;
    for (int step = 0; step < STEPS; step++) {
      int choice = random.nextInt(1_000);
      Voter voter = voters.get(random.nextInt(voters.size()));
      if (choice < 500) {
        deliver();
      } else if (choice < 640) {
        voter.commit();
      } else if (choice < 960) {
        request(voter, onlyReads);
      } else if (choice < 978) {
        voter.hearOfTheLeader();
      } else if (choice < 986) {
        elect();
        onlyReads = random.nextInt(3) == 0;
      } else if (choice < 989) {
        reserveThroughTheLog();
      } else if (choice < 992) {
        voter.entries.next(FakeLog.Fate.LOSE_REPLY);
      } else if (choice < 997) {
        ticker.advanceMillis(10);
      } else {
        ticker.advanceMillis(700_000);
        voter.counters.sweep(voter.term());
      }
      assertTrue(violations.isEmpty(), violations::toString);
    }
    return takes;
  }

  private void deliver() {
    if (!messages.isEmpty()) {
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
  }

  private void request(Voter voter, boolean onlyReads) {
    int choice = random.nextInt(300);
    CounterRequest request;
    if (onlyReads || choice < 30) {
      request = new CounterRequest.Read(namespace.key(), PeriodLabel.NONE);
    } else if (choice == 30) {
      request = new CounterRequest.Release(namespace.key(), PeriodLabel.NONE, seen + 2);
    } else {
      request =
          new CounterRequest.Take(
              namespace.key(),
              PeriodLabel.NONE,
              namespace.generation(),
              TimeWindow.EMPTY,
              1 + random.nextInt(3));
    }
    long floor = seen;
    voter
        .rounds
        .submit(request)
        .thenAccept(response -> response.ifPresent(values -> see(request, values.range(), floor)));
  }

  private void see(CounterRequest request, IdRange range, long floor) {
    if (range.first() < floor) {
      violations.add("%s got %s, although %d was next before".formatted(request, range, floor));
    }
    seen = Math.max(seen, range.first());
    if (request instanceof CounterRequest.Take take) {
      takes++;
      if (range.count() != take.count()) {
        violations.add("%s got %s".formatted(take, range));
      }
      issue(range);
    } else if (request instanceof CounterRequest.Release release
        && range.first() < release.limit()) {
      seen = Math.max(seen, range.end());
    }
  }

  private void issue(IdRange range) {
    seen = Math.max(seen, range.end());
    for (long value = range.first(); value < range.end(); value++) {
      if (!issued.add(value)) {
        violations.add(value + " was issued twice");
      }
    }
  }

  private void reserveThroughTheLog() {
    var command =
        TestCommands.reserveRange(
            namespace.name(), namespace.generation(), PeriodLabel.NONE, 1, 1, TimeWindow.EMPTY);
    issue(((LineOutcome.RangeReserved) bystander.outcomeOf(command)).range());
  }

  private final class Voter implements CounterRoute.Member, StateReader {
    final NodeName name;
    final FakeLog entries = log.sharing();
    final FakeLog replica = new FakeLog(ticker, "n1");
    final LeaderCounters counters = new LeaderCounters(this, this::term, ticker);
    final CounterRoute route =
        new CounterRoute(this, new ReadIndexes(new Raft()), counters, messages::add);
    final CounterRounds rounds = new CounterRounds(route::send, ticker);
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
        replica.submit(committed.get(applied++), 0);
      }
    }

    @Override
    public <R> R read(Function<? super View, R> query) {
      return replica.store().read(query);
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
      public Map<NodeName, CompletableFuture<Long>> askForTerms(long timeoutMillis) {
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
