package io.tidemark.core.state;

import io.tidemark.core.command.Effects;
import io.tidemark.core.command.Entry;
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
import io.tidemark.core.value.SkipCause;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one log entry: a working copy of the cluster record, and the only way for rules to
 * write rows. Used by one thread, for one entry, and only within the core.
 *
 * <ol>
 *   <li>A command is atomic. {@link #rollBack} rolls back all rows, counters and current
 *       incarnations written since {@link #commit}. So a command can combine several rules, each of
 *       which may reject it.
 *   <li>Reported clocks are never rolled back, because they are valid even if the command is
 *       rejected.
 * </ol>
 */
public final class Transition {

  private static final long SOON_MILLIS_MAX = 60_000;

  /** The largest step of served time. Members report their clocks four times in this interval. */
  private static final long SERVED_STEP_MILLIS_MAX = 60_000;

  private final EntryTables tables;
  private final ClusterRecord before;
  private final LogPosition position;

  /** The undo log of the current command, latest first. */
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
  private boolean eventsChanged;

  /** What the current command has skipped. */
  private List<Effects.Skip> skips = List.of();

  /** Whether replicated time was already computed from the stored clocks in this entry. */
  private boolean timed;

  /** The clocks of other voters that the entry carries, until they have been used. */
  private Map<NodeName, Long> carriedClocks = Map.of();

  /** How far the proposer's clock has outrun elapsed time, as the entry says. */
  private long leadMillis;

  /** Whether the entry's clocks show that replicated time is current. */
  private boolean timeConfirmed;

  private boolean trial;

  /** Begins a change outside the log, which keeps the applied position. */
  public Transition(ClusterRecord before, Tables tables) {
    this(before, tables, before.applied());
  }

  public Transition(ClusterRecord before, Tables tables, LogPosition position) {
    this.position = position;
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

  /**
   * Returns the state with the entry's changes so far, except that its cluster record is the old
   * one.
   */
  public View view() {
    return tables;
  }

  /** Notes that the entry is not in the log, and that its changes will be discarded. */
  public void markTrial() {
    trial = true;
  }

  /** Returns whether the entry is only tried, which can need a lesser permission. */
  public boolean isTrial() {
    return trial;
  }

  /** Returns how many changes the current command has made. */
  public int written() {
    return undo.size();
  }

  /** Returns the head of the event chain, including this entry's events. */
  public EventHead events() {
    EventHead known = events;
    if (known == null) {
      known = EventHead.of(tables);
      events = known;
    }
    return known;
  }

  /** Updates the head. It is stored once per entry, although each command may add events. */
  public void putEvents(EventHead next) {
    EventHead last = events();
    boolean changedBefore = eventsChanged;
    events = next;
    eventsChanged = true;
    undo.push(() -> {
      events = last;
      eventsChanged = changedBefore;
    });
  }

  /** Commits the current command's changes. */
  public void commit() {
    undo.clear();
  }

  /**
   * Notes values that the current command skips, unless it is rejected. No decision depends on
   * them.
   */
  public void noteSkip(SkipCause cause, long values) {
    List<Effects.Skip> earlier = skips;
    skips = Stream.concat(earlier.stream(), Stream.of(new Effects.Skip(cause, values))).toList();
    undo.push(() -> skips = earlier);
  }

  /** Returns and forgets the skips of the command that has ended. */
  public List<Effects.Skip> takeSkips() {
    List<Effects.Skip> taken = skips;
    skips = List.of();
    return taken;
  }

  /** Rolls back the current command's changes. */
  public void rollBack() {
    while (!undo.isEmpty()) {
      undo.pop().run();
    }
  }

  /**
   * Returns the cluster record from before the entry. Use it for fields that entries never change.
   */
  public ClusterRecord cluster() {
    return before;
  }

  /** Returns the position of the entry. */
  public LogPosition position() {
    return position;
  }

  public long replicatedTimeMillis() {
    return replicatedTimeMillis;
  }

  /**
   * Returns the time from which a lifetime is counted: the later of replicated time and the
   * proposer's clock, so that nothing expires early because replicated time was behind. The
   * proposer's clock adds at most {@link #SOON_MILLIS_MAX}, or at most a second if the entry's
   * clocks confirm replicated time.
   */
  public long lifetimeStartMillis(Envelope envelope) {
    long ahead = timeConfirmed ? ClockReadings.TOLERANCE_MILLIS : SOON_MILLIS_MAX;
    return Math.clamp(envelope.clockMillis(), replicatedTimeMillis, replicatedTimeMillis + ahead);
  }

  /**
   * Returns the timestamp for a command's events and compensations. From {@link
   * FeatureLevel#ENTRY_CLOCKS} on it is replicated time, as in all other records.
   */
  public long recordedMillis(Envelope envelope) {
    return featureLevel >= FeatureLevel.ENTRY_CLOCKS
        ? replicatedTimeMillis
        : lifetimeStartMillis(envelope);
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
    undo.push(() -> {
      if (last == null) {
        current.remove(node);
      } else {
        current.put(node, last);
      }
    });
  }

  /** Stores the secret if the cluster has none yet. */
  public void offerSecret(@Nullable ClusterSecret offered) {
    if (secret == null && featureLevel >= 2) {
      secret = offered;
      undo.push(() -> secret = null);
    }
  }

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

  /** Returns whether a node may propose. Before the first configuration, any node may. */
  public boolean admits(NodeName node) {
    return members.voters().isEmpty() || members.contains(node);
  }

  /** Applies a configuration. Returns whether the voters or listeners changed. */
  public boolean changeMembers(Membership next, long index) {
    boolean changed =
        !members.voters().equals(next.voters()) || !members.listeners().equals(next.listeners());
    members = members.followedBy(next, index);
    clockMillis.keySet().retainAll(members.voters());
    current.keySet().removeIf(node -> !members.contains(node));
    return changed;
  }

  /** Takes what the entry says about the voters' clocks. */
  public void carryClocks(Entry entry) {
    carriedClocks = entry.clockMillis();
    leadMillis = entry.leadMillis();
  }

  /**
   * Records whether a voter's clock has jumped. Call it before {@link #reportClock}.
   *
   * @param restarted whether this is the first report of a new process
   */
  public void reportLead(NodeName node, long millis, boolean restarted) {
    TimeStepRecord step = TimeStepRecord.of(tables);
    if (step.limitsJumps(featureLevel)
        && !isFirstStep(step)
        && voters().contains(node)
        && ClockReadings.isValid(millis)) {
      ClockLeadRecord report = ClockLeadRecord.of(millis, leadMillis);
      step.report(tables, voters(), stepStartMillis(), node, report, restarted);
    }
  }

  /**
   * Records a voter's clock, and advances replicated time to what a majority has reached according
   * to the stored clocks or those of the entry.
   */
  public void reportClock(NodeName node, long millis) {
    long stored = 0;
    long carried = 0;
    if (voters().contains(node) && ClockReadings.isValid(millis)) {
      Long known = clockMillis.put(node, millis);
      // The commands of an entry carry the same clock.
      if (!timed || known == null || known != millis) {
        timed = true;
        stored = ClockReadings.majorityMillis(voters(), clockMillis.values());
      }
    }
    if (!carriedClocks.isEmpty() && featureLevel >= FeatureLevel.ENTRY_CLOCKS) {
      ClockReadings readings = new ClockReadings(voters(), node, millis, carriedClocks);
      carriedClocks = Map.of();
      carried = readings.majorityMillis();
      timeConfirmed = readings.confirm(Math.max(Math.max(stored, carried), replicatedTimeMillis));
    }
    if (featureLevel < FeatureLevel.TIME_STEP_LIMIT) {
      advanceTime(Math.max(stored, carried));
    } else if (stored > 0 || carried > 0) {
      advanceWithinLimit(stored, carried, millis);
    }
  }

  /**
   * Advances replicated time, or holds it while the majority is beyond the step limit. The stored
   * clocks can be old. So the entry's clocks overrule them, and they end a hold only if the
   * proposer's clock agrees.
   */
  private void advanceWithinLimit(long storedMillis, long carriedMillis, long proposerMillis) {
    TimeStepRecord step = TimeStepRecord.of(tables);
    long boundMillis =
        isFirstStep(step)
            ? Long.MAX_VALUE
            : step.boundMillis(stepStartMillis(), voters(), featureLevel);
    long majorityMillis = carriedMillis > 0 ? carriedMillis : storedMillis;
    if (majorityMillis > boundMillis) {
      step.hold(tables, majorityMillis);
    } else if (!step.isHeld() || carriedMillis > 0 || proposerMillis <= boundMillis) {
      step.hold(tables, 0);
      advanceTime(
          storedMillis > boundMillis ? carriedMillis : Math.max(storedMillis, carriedMillis));
    }
  }

  /** The first step of a new or restored cluster has no limit. */
  private boolean isFirstStep(TimeStepRecord step) {
    return replicatedTimeMillis == 0 || step.restored();
  }

  private long stepStartMillis() {
    return Math.max(replicatedTimeMillis, before.floor().timeMillis());
  }

  /** Takes the held step. This can't be rolled back. */
  public void takeHeldStep() {
    TimeStepRecord step = TimeStepRecord.of(tables);
    advanceTime(step.heldMillis());
    step.hold(tables, 0);
  }

  private void advanceTime(long reachedMillis) {
    long last = replicatedTimeMillis;
    replicatedTimeMillis = Math.max(last, reachedMillis);
    long lost = replicatedTimeMillis - last - SERVED_STEP_MILLIS_MAX;
    if (last > 0 && lost > 0 && featureLevel >= AgeRecord.TABLE.featureLevel()) {
      // Bypasses the undo log, because time has passed even if the command is rejected.
      tables
          .table(AgeRecord.TABLE)
          .put(OneRow.KEY, new AgeRecord(AgeRecord.lostMillis(tables) + lost));
    }
  }

  /**
   * Returns served time, the clock for expiry. It follows replicated time, but advances by at most
   * a minute between two reports. Otherwise, after a day without a quorum, all records would expire
   * just before the retries that need them arrive.
   */
  public long servedMillis() {
    return replicatedTimeMillis - AgeRecord.lostMillis(tables);
  }

  /** Returns whether the tables that share a row limit are too full for users to add rows. */
  public boolean isNearlyFull() {
    return rows >= before.rowsMax() / 5 * 4;
  }

  /** Returns whether those tables have used less than 90 % of their limit. */
  public boolean hasHeadroom() {
    return rows < before.rowsMax() / 10 * 9;
  }

  /** Returns whether those tables have used half of their limit. */
  public boolean isHalfFull() {
    return rows >= before.rowsMax() / 2;
  }

  /** Returns whether a table with a fixed row limit is too full for users to add rows. */
  public boolean isNearlyFull(TableId<?, ?> id) {
    return tables.table(id).rows() >= id.userRowsMax(featureLevel);
  }

  /** Returns the limits in effect, including this entry's changes. */
  public HistoryLimits limits() {
    return HistoryLimits.of(tables, featureLevel);
  }

  /** Stores the record, replacing any previous one. */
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
      undo.push(() -> {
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
   * @param last the row's current value
   */
  public <K extends Comparable<? super K>, V> void delete(TableId<K, V> id, K key, V last) {
    Table<K, V> table = tables.table(id);
    table.delete(key);
    count(id, -1);
    undo.push(() -> {
      table.put(key, last);
      count(id, 1);
    });
  }

  /** Returns the idempotency records. */
  public EntryIdempotencyRecords idempotencyRecords() {
    return tables.idempotencyRecords();
  }

  /** Stores the idempotency record of a request that was just executed. */
  public IdempotencyRecord putIdempotencyRecord(
      IdempotencyRecordKey request, RequestHash fingerprint, Outcome outcome) {
    EntryIdempotencyRecords records = tables.idempotencyRecords();
    IdempotencyRecord record =
        new IdempotencyRecord(
            fingerprint, records.endMillis(servedMillis()), before.epoch(), outcome);
    IdempotencyRecord last = records.put(request, record);
    undo.push(() -> records.restore(request, last));
    return record;
  }

  private void count(TableId<?, ?> id, int added) {
    rows += id.hasBudget() ? 0 : added;
  }

  public void finish(LogPosition applied) {
    if (eventsChanged) {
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
}
