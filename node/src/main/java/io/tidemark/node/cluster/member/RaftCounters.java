package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.counter.CounterRoute;
import io.tidemark.node.cluster.counter.TermInquiries;
import io.tidemark.node.cluster.exchange.CounterExchange;
import io.tidemark.node.cluster.exchange.CounterFrames;
import io.tidemark.node.cluster.exchange.CounterStreams;
import io.tidemark.node.cluster.read.CatchUp;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.cluster.read.Rounds;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.LeaderCounters;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.support.schedule.Recurring;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** Connects ordered counters and read indexes to this member's Raft server and to its peers. */
final class RaftCounters implements CounterRoute.Member, ReadIndexes.Raft, CounterExchange {

  private static final long POLL_MILLIS = 50;
  private static final long SWEEP_MILLIS = 5_000;

  private final Division division;
  private final CatchUp catchUp;
  private final CounterStreams streams;
  private final TermInquiries inquiries = new TermInquiries(this::isMajorityWithSelf);
  private final ReadIndexes indexes = new ReadIndexes(this);
  private final LeaderCounters held;
  private final CounterRoute route;
  private final OrderedCounters rounds;

  RaftCounters(
      Division division,
      CounterStreams streams,
      CatchUp catchUp,
      StateReader state,
      Ticker ticker) {
    this.division = division;
    this.catchUp = catchUp;
    this.streams = streams;
    this.held = new LeaderCounters(state, division::term, ticker);
    this.route = new CounterRoute(this, indexes, held, Thread::startVirtualThread);
    this.rounds = Rounds.ofCounters(route::send, ticker);
  }

  void watch(ScheduledExecutorService timer) {
    Recurring.run(timer, "time out streamed requests", POLL_MILLIS, () -> streams.poll(leader()));
    Recurring.run(timer, "ask all voters again", POLL_MILLIS, inquiries::poll);
    Recurring.run(timer, "forget idle counters", SWEEP_MILLIS, () -> held.sweep(term()));
  }

  OrderedCounters rounds() {
    return rounds;
  }

  ReadIndexes indexes() {
    return indexes;
  }

  LeaderCounters held() {
    return held;
  }

  @Override
  public Map<NodeName, CompletableFuture<Long>> askForTerms() {
    Map<NodeName, HostPort> others = new HashMap<>(division.voters());
    others.remove(self());
    return inquiries.ask(
        others.keySet(),
        voter ->
            streams.send(
                voter,
                Objects.requireNonNull(others.get(voter)),
                CounterFrames.NO_TERM,
                List.of()));
  }

  private boolean isMajorityWithSelf(Set<NodeName> others) {
    Set<NodeName> all = new HashSet<>(others);
    all.add(self());
    return division.isMajority(all);
  }

  @Override
  public boolean isMajority(Set<NodeName> members) {
    return division.isMajority(members);
  }

  @Override
  public boolean isLeaderReady() {
    return division.isLeaderReady();
  }

  @Override
  public long commitIndex() {
    return division.commitIndex();
  }

  @Override
  public CompletableFuture<Long> readIndex(Map<NodeName, Long> reported) {
    return indexes.confirm(reported);
  }

  @Override
  public NodeName self() {
    return division.self();
  }

  @Override
  public @Nullable NodeName leader() {
    return division.leader();
  }

  @Override
  public long term() {
    return division.term();
  }

  @Override
  public CompletableFuture<Boolean> awaitApplied(long index, long timeoutMillis) {
    return catchUp.await(index, timeoutMillis);
  }

  @Override
  public CompletableFuture<?> forward(NodeName leader, long term, List<CounterCall> group) {
    HostPort address = division.voters().get(leader);
    if (address == null) {
      group.forEach(each -> each.decline(CounterReason.NO_LEADER));
      return CompletableFuture.completedFuture(null);
    }
    return streams.send(leader, address, term, group);
  }

  @Override
  public CompletableFuture<?> serve(List<CounterCall> group, Map<NodeName, Long> reported) {
    return route.serve(group, reported);
  }

  @Override
  public CompletableFuture<?> send(List<CounterCall> group) {
    return route.send(group);
  }
}
