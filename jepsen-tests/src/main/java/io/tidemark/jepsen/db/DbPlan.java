package io.tidemark.jepsen.db;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a cluster under test.
 *
 * @param distribution directory of the packaged distribution
 * @param voters nodes that form the cluster
 * @param spares nodes that may join it
 * @param issuers nodes without a disk or a vote
 * @param flags the flags of every {@code tidemark server}
 * @param peerTls whether nodes require TLS of one another
 * @param hostNames whether peers are addressed by names that can be changed, not by IP address
 * @param fakeClocks whether nodes use clocks that can be changed
 * @param dataMebibytes size of the file system that each data directory is; 0 for none of its own
 * @param powerCuts whether fsyncs are recorded, to simulate power cuts
 * @param uncachedHistory whether nodes cache none of their history, and scrub it after every start
 * @param diskStalls whether file I/O can be delayed
 * @param volumes whether each member has a file system that can be frozen
 * @param zones whether each member has its own zone, and the first is preferred for the leader
 * @param mutant directory of classes that override the distribution's; null for none
 */
public record DbPlan(
    Path distribution,
    int voters,
    int spares,
    int issuers,
    List<String> flags,
    boolean peerTls,
    boolean hostNames,
    boolean fakeClocks,
    int dataMebibytes,
    boolean powerCuts,
    boolean uncachedHistory,
    boolean diskStalls,
    boolean volumes,
    boolean zones,
    @Nullable Path mutant) {

  public DbPlan {
    flags = List.copyOf(flags);
  }
}
