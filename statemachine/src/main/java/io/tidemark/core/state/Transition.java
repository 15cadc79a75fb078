package io.tidemark.core.state;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.value.ClockReadings;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.RequestHash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one entry of the log changes: the working copy of the cluster's record, and the one way to
 * write rows. Used by one thread, for one entry.
 *
 * <ol>
 *   <li>A command does all of it or nothing: {@link #takeBack} undoes whatever was written since
 *       {@link #keep}, rows, counters and current incarnations alike. So one command can be made of
 *       several rules, each of which may refuse.
 *   <li>Clocks that were reported stay: they are true whatever became of the command.
 * </ol>
 */
public final class Transition {

  private static final long SOON_MILLIS_MAX = 60_000;

  /** Members report their clocks four times as often. */
  private static final long SERVED_STEP_MILLIS_MAX = 60_000;

  private final EntryTables tables;
  private final ClusterRecord before;

  /** How to take back what the command at hand has written, the latest first. */
  private final Deque<Runnable> undo = new ArrayDeque<>();

  private Membership members;
  private final SortedMap<NodeName, Long> clockMillis;
  private final SortedMap<NodeName, IncarnationNumber> current;
  private long replicatedTimeMillis;
  private long nextIncarnation;
  private long nextNamespaceNumber;
  private long rows;
  private @Nullable ClusterSecret secret;
  private int featureLevel;
  private @Nullable EventHead events;
  private boolean told;

  /** Whether replicated time has followed the clocks in this entry. */
  private boolean timed;

  /** The clocks of other voters that the entry carries, until they have been used. */
  private Map<NodeName, Long> carriedClocks = Map.of();

  /** Whether the entry's clocks show that replicated time is current. */
  private boolean timeConfirmed;

  public Transition(ClusterRecord before, Tables tables) {
    this.tables = new EntryTables(tables);
    this.before = before;
    this.members = before.members();
    this.clockMillis = new TreeMap<>(before.clockMillis());
    this.current = new TreeMap<>(before.current());
    this.replicatedTimeMillis = before.replicatedTimeMillis();
    this.nextIncarnation = before.nextIncarnation();
    this.nextNamespaceNumber = before.nextNamespaceNumber();
    this.rows = before.rows();
    this.secret = before.secret();
    this.featureLevel = before.featureLevel();
  }

  /** The state as the entry has changed it so far. Its cluster's record is the one from before. */
  public View view() {
    return tables;
  }

  /** How many changes the command at hand has made so far. */
  public int written() {
    return undo.size();
  }

  /** Where the chain of events ends, this entry's included. */
  public EventHead events() {
    EventHead known = events;
    if (known == null) {
      known = EventHead.of(tables);
      events = known;
    }
    return known;
  }

  /** Stored once, with the entry: each of its commands may make an event. */
  public void putEvents(EventHead next) {
    EventHead last = events();
    boolean toldBefore = told;
    events = next;
    told = true;
    undo.push(
        () -> {
          events = last;
          told = toldBefore;
        });
  }

  /** Ends a command that was carried out: nothing of it can be taken back any more. */
  public void keep() {
    undo.clear();
  }

  /** Ends a command that was refused: it has written nothing. */
  public void takeBack() {
    while (!undo.isEmpty()) {
      undo.pop().run();
    }
  }

  /** The cluster's record as it was before the entry; for what an entry never changes. */
  public ClusterRecord cluster() {
    return before;
  }

  public long replicatedTimeMillis() {
    return replicatedTimeMillis;
  }

  /**
   * From when on something counts that lasts for a while: the later of replicated time and the
   * proposer's clock, which may be ahead of it by {@link #SOON_MILLIS_MAX}. So it never ends early
   * because replicated time was behind. If the entry's clocks confirm replicated time, the
   * proposer's clock adds a second at most.
   */
  public long soonMillis(Envelope envelope) {
    long ahead = timeConfirmed ? ClockReadings.TOLERANCE_MILLIS : SOON_MILLIS_MAX;
    return Math.clamp(envelope.clockMillis(), replicatedTimeMillis, replicatedTimeMillis + ahead);
  }

  /**
   * The time to record for a command in events and compensations. From {@link
   * FeatureLevel#REGISTRY} on it is replicated time, as in all other records.
   */
  public long recordedMillis(Envelope envelope) {
    return featureLevel >= FeatureLevel.REGISTRY ? replicatedTimeMillis : soonMillis(envelope);
  }

  public boolean isCurrent(Envelope envelope) {
    return !envelope.incarnation().equals(IncarnationNumber.NONE)
        && envelope.incarnation().equals(current.get(envelope.proposer()));
  }

  public IncarnationNumber currentOf(NodeName node) {
    return current.getOrDefault(node, IncarnationNumber.NONE);
  }

  public void makeCurrent(NodeName node, IncarnationNumber number) {
    IncarnationNumber last = current.put(node, number);
    undo.push(
        () -> {
          if (last == null) {
            current.remove(node);
          } else {
            current.put(node, last);
          }
        });
  }

  /** Takes the first secret that is offered, for ever. */
  public void offerSecret(@Nullable ClusterSecret offered) {
    if (secret == null && featureLevel >= 2) {
      secret = offered;
      undo.push(() -> secret = null);
    }
  }

  /** Which commands every member understands. */
  public int featureLevel() {
    return featureLevel;
  }

  public void raiseFeatureLevel(int level) {
    int last = featureLevel;
    featureLevel = Math.max(last, level);
    undo.push(() -> featureLevel = last);
  }

  public SortedSet<NodeName> voters() {
    return members.voters();
  }

  public boolean hasSecret() {
    return secret != null;
  }

  public boolean hasIncarnationLeft() {
    return nextIncarnation <= IncarnationNumber.MAX;
  }

  public IncarnationNumber takeIncarnation() {
    undo.push(() -> nextIncarnation--);
    return new IncarnationNumber(nextIncarnation++);
  }

  public long takeNamespaceNumber() {
    undo.push(() -> nextNamespaceNumber--);
    return nextNamespaceNumber++;
  }

  /** Whether a node may propose: before the first configuration any may. */
  public boolean admits(NodeName node) {
    return members.voters().isEmpty() || members.contains(node);
  }

  /** Takes note of a configuration; tells whether it is another one. */
  public boolean changeMembers(Membership next, long index) {
    boolean changed =
        !members.voters().equals(next.voters()) || !members.listeners().equals(next.listeners());
    members = members.followedBy(next, index);
    clockMillis.keySet().retainAll(members.voters());
    current.keySet().removeIf(node -> !members.contains(node));
    return changed;
  }

  /** Takes the clocks of other voters that the entry carries. */
  public void carryClocks(Map<NodeName, Long> clocks) {
    carriedClocks = clocks;
  }

  /**
   * Keeps a voter's clock and moves replicated time up to what a majority has reached, by the
   * stored clocks or by those of the entry.
   */
  public void reportClock(NodeName node, long millis) {
    long reached = 0;
    if (voters().contains(node) && ClockReadings.isValid(millis)) {
      Long known = clockMillis.put(node, millis);
      // The commands of an entry carry the same clock.
      if (!timed || known == null || known != millis) {
        timed = true;
        reached = majorityTimeMillis(voters(), clockMillis.values());
      }
    }
    if (!carriedClocks.isEmpty() && featureLevel >= FeatureLevel.REGISTRY) {
      ClockReadings readings = new ClockReadings(voters(), node, millis, carriedClocks);
      carriedClocks = Map.of();
      reached = Math.max(reached, readings.majorityMillis());
      timeConfirmed = readings.confirm(Math.max(reached, replicatedTimeMillis));
    }
    advanceTime(reached);
  }

  private void advanceTime(long reachedMillis) {
    long last = replicatedTimeMillis;
    replicatedTimeMillis = Math.max(last, reachedMillis);
    long lost = replicatedTimeMillis - last - SERVED_STEP_MILLIS_MAX;
    if (last > 0 && lost > 0 && featureLevel >= AgeRecord.TABLE.featureLevel()) {
      // True whatever becomes of the command, so it is not to be taken back.
      tables
          .table(AgeRecord.TABLE)
          .put(OneRow.KEY, new AgeRecord(AgeRecord.lostMillis(tables) + lost));
    }
  }

  /**
   * The time by which things are forgotten: replicated time, but it advances by a minute at most
   * between two reports. After a day without a majority everything would be over otherwise, just
   * before the requests come that want to know of it.
   */
  public long servedMillis() {
    return replicatedTimeMillis - AgeRecord.lostMillis(tables);
  }

  /** Whether rows for people may no longer be added to the tables that share a limit. */
  public boolean isNearlyFull() {
    return rows >= before.rowsMax() / 5 * 4;
  }

  /** Whether rows for people may no longer be added to a table with a budget of its own. */
  public boolean isNearlyFull(TableId<?, ?> id) {
    return tables.table(id).rows() >= id.rowsForPeopleMax();
  }

  /** Stores the record, in place of an older one. */
  public <K extends Comparable<? super K>, V> void put(TableId<K, V> id, K key, V value) {
    if (id.featureLevel() > featureLevel) {
      throw new BrokenInvariantException(
          "table %s can have rows from feature level %d on, the cluster is at %d"
              .formatted(id, id.featureLevel(), featureLevel));
    }
    EntryTable<K, V> table = tables.table(id);
    V last = table.exchange(key, value);
    if (last == null) {
      count(id, 1);
      undo.push(
          () -> {
            table.delete(key);
            count(id, -1);
          });
    } else {
      undo.push(() -> table.put(key, last));
    }
  }

  /** Removes a row that exists. */
  public <K extends Comparable<? super K>, V> void delete(TableId<K, V> id, K key) {
    V last = tables.table(id).get(key);
    if (last == null) {
      throw new BrokenInvariantException("table %s has no row %s to remove".formatted(id, key));
    }
    delete(id, key, last);
  }

  /**
   * Removes a row that was just read, without reading it again.
   *
   * @param last what the row holds
   */
  public <K extends Comparable<? super K>, V> void delete(TableId<K, V> id, K key, V last) {
    Table<K, V> table = tables.table(id);
    table.delete(key);
    count(id, -1);
    undo.push(
        () -> {
          table.put(key, last);
          count(id, 1);
        });
  }

  /** The requests that are remembered. */
  public EntryAnswers answers() {
    return tables.answers();
  }

  /** Remembers what became of a request that was answered now. */
  public AnswerRecord remember(AnswerKey request, RequestHash asked, Outcome outcome) {
    EntryAnswers answers = tables.answers();
    AnswerRecord answer =
        new AnswerRecord(asked, answers.endMillis(servedMillis()), before.epoch(), outcome);
    AnswerRecord last = answers.put(request, answer);
    undo.push(() -> answers.restore(request, last));
    return answer;
  }

  private void count(TableId<?, ?> id, int added) {
    rows += id.hasBudget() ? 0 : added;
  }

  public void finish(LogPosition applied) {
    if (told) {
      tables.table(EventHead.TABLE).put(OneRow.KEY, events());
    }
    tables.store(
        new ClusterRecord(
            before.clusterId(),
            before.epoch(),
            featureLevel,
            applied,
            replicatedTimeMillis,
            nextIncarnation,
            nextNamespaceNumber,
            rows,
            before.rowsMax(),
            members,
            clockMillis,
            current,
            secret,
            before.lineage(),
            before.floor()),
        servedMillis());
  }

  /**
   * The latest time that a majority of the voters' reported clocks has reached.
   *
   * @return Unix time in milliseconds; 0 if fewer than a majority have reported
   */
  private static long majorityTimeMillis(
      SortedSet<NodeName> voters, Iterable<Long> reportedMillis) {
    List<Long> latestFirst = new ArrayList<>();
    reportedMillis.forEach(latestFirst::add);
    latestFirst.sort((a, b) -> Long.compare(b, a));
    int majority = voters.size() / 2 + 1;
    return latestFirst.size() < majority ? 0 : latestFirst.get(majority - 1);
  }
}
