package io.tidemark.simulation;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.IncarnationNumber;
import java.util.List;

/**
 * The parameters of a run, apart from its seed.
 *
 * @param members 3 or 5
 * @param durationMillis how long faults are injected; time to heal follows
 * @param faultGapMillisMax longest time between two faults
 * @param lossPercent share of messages lost
 * @param retryCacheMillis how long a server caches a reply
 * @param giveUpMillis when a proposer stops waiting for a reply
 * @param holdMillisMax when a holding expires
 * @param windowMillis length of the windows that nodes request
 * @param snapshotEntries log entries from one snapshot to the next
 * @param rowsMax row limit of the cluster's state
 * @param firstIncarnation the number that the first process gets
 * @param issuers how many machines run issuer nodes
 * @param hurried whether all clocks keep stepping ahead together, so that issuers' leases run out
 * @param register whether clients use the register
 * @param restored whether the cluster starts from the backup of a {@link LostCluster}
 */
record Scenario(
    Mutant mutant,
    int members,
    long durationMillis,
    int faultGapMillisMax,
    int lossPercent,
    long retryCacheMillis,
    long giveUpMillis,
    long holdMillisMax,
    long windowMillis,
    int snapshotEntries,
    long rowsMax,
    long firstIncarnation,
    int issuers,
    boolean hurried,
    boolean register,
    boolean restored) {

  /** Generates a random scenario. Most are far from any limit, but a few start close to one. */
  static Scenario random(Chance chance, Mutant mutant) {
    boolean crowded = chance.percent(6);
    boolean oldCluster = chance.percent(4);
    int issuers = chance.percent(30) ? chance.between(1, 2) : 0;
    boolean register = chance.percent(40);
    return new Scenario(
        mutant,
        chance.oneOf(List.of(3, 3, 5)),
        chance.between(8_000L, 36_000L),
        chance.between(500, 5_000),
        chance.oneOf(List.of(0, 2, 10, 25)),
        chance.oneOf(List.of(1_500L, 8_000L, 60_000L)),
        chance.between(800L, 5_000L),
        chance.between(4_000L, 30_000L),
        chance.between(2_000L, 40_000L),
        chance.between(20, 100),
        crowded ? chance.between(20, 120) : ClusterRecord.ROWS_MAX_DEFAULT,
        oldCluster ? IncarnationNumber.MAX - chance.between(3, 12) : 1,
        issuers,
        issuers > 0 && chance.percent(30),
        register,
        register && chance.percent(50));
  }

  /** Whether most clocks jump years ahead for a while, as they do in one run of eight. */
  boolean hasBadTimeServer() {
    return durationMillis % 8 == 0;
  }

  /** Whether processes can be registered for as long as the run lasts. */
  boolean hasIncarnationsToSpare() {
    return firstIncarnation == 1;
  }

  /** Whether namespaces can be created for as long as the run lasts. */
  boolean hasRoom() {
    return rowsMax == ClusterRecord.ROWS_MAX_DEFAULT;
  }
}
