package io.tidemark.core.state;

import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide part of the replicated state.
 *
 * @param clusterId a random UUID in canonical form, chosen when the cluster is formed
 * @param epoch starts at 1 and increases with each restore
 * @param featureLevel determines which commands and rules are enabled
 * @param applied the position of the last applied log entry
 * @param replicatedTimeMillis never decreases; 0 until a majority has reported its clocks
 * @param nextIncarnation the next incarnation number; numbers are never reused
 * @param nextNamespaceNumber the next namespace number; numbers are never reused
 * @param rows the number of rows in the tables that share the row limit
 * @param rowsMax the shared row limit; from 80 % of it on, user commands that add rows are rejected
 * @param members the voters and listeners
 * @param clockMillis the last reported clock of each voter
 * @param current the current incarnation of each member
 * @param secret set by the first registration at feature level 2 or higher; null until then
 * @param lineage the id of the original cluster. A restore changes the cluster id but keeps the
 *     lineage and continues its incarnation numbers. It keys the permutation of those numbers
 * @param floor the bound below which an earlier cluster may have issued IDs; {@link
 *     EpochFloor#NONE} unless the cluster was restored
 */
public record ClusterRecord(
    String clusterId,
    long epoch,
    int featureLevel,
    LogPosition applied,
    long replicatedTimeMillis,
    long nextIncarnation,
    long nextNamespaceNumber,
    long rows,
    long rowsMax,
    Membership members,
    SortedMap<NodeName, Long> clockMillis,
    SortedMap<NodeName, IncarnationNumber> current,
    @Nullable ClusterSecret secret,
    String lineage,
    EpochFloor floor) {

  /** The row limit of a new cluster. */
  public static final long ROWS_MAX_DEFAULT = 10_000_000;

  public ClusterRecord {
    clockMillis = Collections.unmodifiableSortedMap(new TreeMap<>(clockMillis));
    current = Collections.unmodifiableSortedMap(new TreeMap<>(current));
  }

  /** Returns the initial record of a new cluster. */
  public static ClusterRecord genesis(String clusterId) {
    return new ClusterRecord(
        clusterId,
        1,
        FeatureLevel.GENESIS,
        LogPosition.NOTHING,
        0,
        1,
        1,
        0,
        ROWS_MAX_DEFAULT,
        Membership.NOTHING,
        new TreeMap<>(),
        new TreeMap<>(),
        null,
        clusterId,
        EpochFloor.NONE);
  }

  /** Returns the voters, whose clocks determine replicated time. */
  public SortedSet<NodeName> voters() {
    return members.voters();
  }

  /** Returns whether 80 % of the row limit is used, so that users can't add rows. */
  public boolean isNearlyFull() {
    return rows >= rowsMax / 5 * 4;
  }
}
