package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.read.ReadIndexes;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/** Confirms read indexes through the local Raft server and requests to the other voters. */
record ReadIndexQuorum(
    Division division, LongFunction<Map<NodeName, CompletableFuture<Long>>> terms)
    implements ReadIndexes.Raft {

  @Override
  public NodeName self() {
    return division.self();
  }

  @Override
  public boolean isLeaderReady() {
    return division.isLeaderReady();
  }

  @Override
  public long term() {
    return division.term();
  }

  @Override
  public long commitIndex() {
    return division.commitIndex();
  }

  @Override
  public boolean isMajority(Set<NodeName> members) {
    return division.isMajority(members);
  }

  @Override
  public Map<NodeName, CompletableFuture<Long>> askForTerms(long timeoutMillis) {
    return terms.apply(timeoutMillis);
  }
}
