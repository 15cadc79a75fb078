package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.Condition.CLOSED_PORT;
import static io.tidemark.node.cluster.leadership.Condition.CRAWLS_AS_LEADER;
import static io.tidemark.node.cluster.leadership.Condition.DOWN;
import static io.tidemark.node.cluster.leadership.Condition.FSYNC_1300_MILLIS;
import static io.tidemark.node.cluster.leadership.Condition.FSYNC_3000_MILLIS;
import static io.tidemark.node.cluster.leadership.Condition.FSYNC_400_MILLIS;
import static io.tidemark.node.cluster.leadership.Condition.ISOLATED;
import static io.tidemark.node.cluster.leadership.Condition.LOG_HANGS;
import static io.tidemark.node.cluster.leadership.Condition.LOSES_INCOMING_LARGE_PACKETS;
import static io.tidemark.node.cluster.leadership.Condition.LOSES_LARGE_PACKETS;
import static io.tidemark.node.cluster.leadership.Condition.OVERLOADED_AS_LEADER;
import static io.tidemark.node.cluster.leadership.Condition.READS_CRAWL;
import static io.tidemark.node.cluster.leadership.Condition.READS_HANG;
import static io.tidemark.node.cluster.leadership.Condition.READS_SLOW;

import io.tidemark.core.value.NodeName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A small model of one Ratis server, in which an entry is only an index. It keeps what matters to
 * leadership:
 *
 * <ol>
 *   <li>No entry commits before the leader has flushed it, but heartbeats need no disk.
 *   <li>A candidate asks for pre-votes, and then for votes, which each voter first writes to disk.
 *       After a round in which they were late, it waits longer, as {@code ElectionRounds} does.
 *   <li>A transfer blocks new entries until the successor has them all, or it times out.
 * </ol>
 */
final class SimulatedRaft {

  static final long ELECTION_MILLIS_MIN = 600;
  static final long ELECTION_MILLIS_MAX = 1_200;

  private static final long NEVER = Long.MAX_VALUE / 4;

  /** Clients stop sending when this many entries wait. */
  private static final int PENDING_ENTRIES_MAX = 40;

  final NodeName name;
  final int number;
  final Set<Condition> conditions = EnumSet.noneOf(Condition.class);

  /** The leader's view of each member, by its number. */
  final long[] matchIndex;

  final long[] respondedMillis;

  long term = 1;
  long last;
  long flushed;
  long committed;
  long applied;
  @Nullable SimulatedRaft leader;
  long electedMillis;
  boolean candidacyAllowed = true;

  private final List<SimulatedRaft> voters;
  private final RandomGenerator random;
  private long nowMillis;

  /** The term of the last entry. */
  private long lastTerm = 1;

  private long firstIndexOfTerm;
  private boolean silenced;
  private @Nullable SimulatedRaft successor;
  private long transferEndMillis;
  private long heardMillis;
  private long campaignMillis;
  private long votingUntilMillis = Long.MIN_VALUE;
  private long winMillis = NEVER;
  private int lateRounds;
  private long flushing = -1;
  private long flushBeganMillis;
  private long applying = -1;
  private long applyBeganMillis;

  /** Whether a thread that waits for the hung disk holds the lock that transfers need. */
  private final boolean hangHoldsLock;

  /**
   * @param voters all members, including this one once it is created
   */
  SimulatedRaft(int number, int count, List<SimulatedRaft> voters, RandomGenerator random) {
    this.name = new NodeName("n" + number);
    this.number = number;
    this.voters = voters;
    this.random = random;
    this.matchIndex = new long[count + 1];
    this.respondedMillis = new long[count + 1];
    this.hangHoldsLock = random.nextBoolean();
  }

  boolean has(Condition condition) {
    return conditions.contains(condition);
  }

  boolean leads() {
    return leader == this;
  }

  /** Returns whether it leads, and has applied an entry of its own term. */
  boolean isReady() {
    return leads() && !silenced && applied >= firstIndexOfTerm;
  }

  /** Returns whether a small request to another member gets a response. */
  boolean reaches(SimulatedRaft other) {
    return !has(DOWN)
        && !has(ISOLATED)
        && !other.has(DOWN)
        && !other.has(ISOLATED)
        && !other.has(CLOSED_PORT);
  }

  boolean largePacketsReach(SimulatedRaft other) {
    return !has(LOSES_LARGE_PACKETS)
        && !other.has(LOSES_LARGE_PACKETS)
        && !other.has(LOSES_INCOMING_LARGE_PACKETS);
  }

  void setTime(long millis) {
    nowMillis = millis;
  }

  /** Forgets all that a process holds only in memory. */
  void crash() {
    follow(null);
    last = flushed;
    applied = committed;
    flushing = -1;
    applying = -1;
    candidacyAllowed = true;
  }

  void append() {
    if (leads() && successor == null && last - applied < PENDING_ENTRIES_MAX) {
      last++;
    }
  }

  /** Sends entries or a heartbeat to every follower, and takes their responses. */
  void replicate() {
    if (!leads() || silenced) {
      return;
    }
    for (SimulatedRaft follower : voters) {
      if (follower != this && reaches(follower) && leads()) {
        follower.receiveFrom(this);
      }
    }
  }

  private void receiveFrom(SimulatedRaft sender) {
    if (term > sender.term) {
      sender.learn(term);
      return;
    }
    if (!learn(sender.term)) {
      return;
    }
    follow(sender);
    heardMillis = nowMillis;
    sender.respondedMillis[number] = nowMillis;
    if (flushing < 0 && sender.largePacketsReach(this)) {
      if (lastTerm != term) {
        flushed = Math.min(flushed, sender.firstIndexOfTerm - 1);
        lastTerm = term;
      }
      last = sender.last;
    }
  }

  /** Returns false if the term is new, and can't be written to the disk. */
  private boolean learn(long current) {
    if (current > term && !has(LOG_HANGS)) {
      term = current;
      follow(null);
    }
    return current <= term;
  }

  private void follow(@Nullable SimulatedRaft elected) {
    leader = elected;
    lateRounds = elected == null ? lateRounds : 0;
    silenced = false;
    successor = null;
    winMillis = NEVER;
    campaignMillis = nowMillis + random.nextLong(ELECTION_MILLIS_MIN, ELECTION_MILLIS_MAX);
  }

  void flush() {
    if (flushing < 0 && last > flushed) {
      flushing = last;
      flushBeganMillis = nowMillis;
    }
    if (flushing >= 0 && nowMillis - flushBeganMillis >= fsyncMillis()) {
      flushed = flushing;
      flushing = -1;
    }
  }

  private long fsyncMillis() {
    if (has(LOG_HANGS)) {
      return NEVER;
    }
    if (has(FSYNC_3000_MILLIS)) {
      return 3_000;
    }
    return has(FSYNC_1300_MILLIS) ? 1_300 : has(FSYNC_400_MILLIS) ? 400 : 0;
  }

  /** Takes the followers' acknowledgements, and tells them what is committed. */
  void commit() {
    if (!leads() || silenced) {
      return;
    }
    for (SimulatedRaft member : voters) {
      if (member == this || isInTouchWith(member)) {
        matchIndex[member.number] = member.flushed;
      }
    }
    long[] sorted = Arrays.copyOfRange(matchIndex, 1, matchIndex.length);
    Arrays.sort(sorted);
    long stored = Math.min(sorted[sorted.length / 2], flushed);
    if (stored >= firstIndexOfTerm) {
      committed = Math.max(committed, stored);
    }
    for (SimulatedRaft member : voters) {
      if (isInTouchWith(member)) {
        member.committed = Math.max(member.committed, Math.min(committed, member.flushed));
      }
    }
  }

  private boolean isInTouchWith(SimulatedRaft follower) {
    return respondedMillis[follower.number] == nowMillis && follower.lastTerm == term;
  }

  void apply() {
    boolean crawls = has(READS_CRAWL) || (has(CRAWLS_AS_LEADER) && leads());
    if (applying < 0 && committed > applied) {
      applying = crawls ? applied + 1 : committed;
      applyBeganMillis = nowMillis;
    }
    long applyMillis = crawls ? 400 : has(READS_SLOW) || isOverloaded() ? 1_400 : 0;
    if (applying >= 0 && !has(READS_HANG) && nowMillis - applyBeganMillis >= applyMillis) {
      applied = applying;
      applying = -1;
    }
  }

  boolean isOverloaded() {
    return has(OVERLOADED_AS_LEADER) && leads();
  }

  /** Continues a transfer or an election, or starts an election after its timeout. */
  void elect() {
    SimulatedRaft target = successor;
    if (target != null) {
      if (nowMillis >= transferEndMillis) {
        successor = null;
      } else if (matchIndex[target.number] >= last
          && reaches(target)
          && target.term == term
          && target.canCampaign()) {
        target.requestVotes(target.possibleVoters());
      }
    } else if (nowMillis >= winMillis) {
      becomeLeader();
    } else if (!leads() && nowMillis >= campaignMillis && winMillis == NEVER && !has(LOG_HANGS)) {
      follow(null);
      List<SimulatedRaft> willing = possibleVoters();
      willing.removeIf(SimulatedRaft::refusesPreVotes);
      if (canCampaign() && willing.size() >= voters.size() / 2) {
        requestVotes(willing);
      }
    }
  }

  private boolean canCampaign() {
    return candidacyAllowed && !has(LOG_HANGS) && nowMillis >= votingUntilMillis;
  }

  private boolean refusesPreVotes() {
    return leads()
        || nowMillis < votingUntilMillis
        || (leader != null && nowMillis - heardMillis < ELECTION_MILLIS_MIN);
  }

  private List<SimulatedRaft> possibleVoters() {
    List<SimulatedRaft> possible = new ArrayList<>();
    for (SimulatedRaft voter : voters) {
      boolean isCurrent =
          lastTerm != voter.lastTerm ? lastTerm > voter.lastTerm : last >= voter.last;
      if (voter != this && reaches(voter) && isCurrent && !voter.has(LOG_HANGS)) {
        possible.add(voter);
      }
    }
    return possible;
  }

  private void requestVotes(List<SimulatedRaft> willing) {
    learn(willing.stream().mapToLong(voter -> voter.term).reduce(term, Math::max) + 1);
    long sentMillis = nowMillis + fsyncMillis();
    for (SimulatedRaft voter : willing) {
      voter.learn(term);
      voter.votingUntilMillis = sentMillis + voter.fsyncMillis();
      voter.campaignMillis += voter.votingUntilMillis - nowMillis;
    }
    long[] delays = willing.stream().mapToLong(SimulatedRaft::fsyncMillis).sorted().toArray();
    int needed = voters.size() / 2;
    long majorityMillis = delays.length < needed ? NEVER : delays[needed - 1];
    long waitMillis =
        lateRounds == 0 || delays.length < needed
            ? ELECTION_MILLIS_MAX
            : 5L * lateRounds * ELECTION_MILLIS_MAX;
    votingUntilMillis = sentMillis + Math.min(majorityMillis, waitMillis);
    campaignMillis = votingUntilMillis;
    if (majorityMillis <= waitMillis) {
      winMillis = votingUntilMillis;
    } else if (delays.length >= needed) {
      lateRounds = Math.min(lateRounds + 1, 2);
    }
  }

  void becomeLeader() {
    follow(this);
    electedMillis = nowMillis;
    lastTerm = term;
    firstIndexOfTerm = ++last;
    Arrays.fill(matchIndex, -1);
    Arrays.fill(respondedMillis, nowMillis - ELECTION_MILLIS_MAX - 1);
  }

  void transferTo(SimulatedRaft target, long timeoutMillis) {
    if (leads() && successor == null && !(has(LOG_HANGS) && hangHoldsLock)) {
      successor = target;
      transferEndMillis = nowMillis + timeoutMillis;
    }
  }

  /** Stops sending, which needs no lock, and then steps down. */
  void resign() {
    silenced = leads();
    stepDown();
  }

  void stepDown() {
    if (leads() && !has(LOG_HANGS)) {
      follow(null);
    }
  }
}
