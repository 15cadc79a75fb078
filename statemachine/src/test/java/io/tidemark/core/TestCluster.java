package io.tidemark.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import io.tidemark.store.MemoryStore;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A replicated state with voters n1, n2 and n3. Processes propose to it one at a time. */
public final class TestCluster {

  public static final String ID = "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  public static final long BEGIN_MILLIS = 1_800_000_000_000L;
  private static final long HOUR_MILLIS = 3_600_000;

  public final MemoryStore store = new MemoryStore();
  private long nowMillis = BEGIN_MILLIS;
  private long term = 1;
  private long index;
  private long lastNonce;

  public TestCluster() {
    store.writeOnly(tables -> ReplicatedState.begin(tables, ID));
    changeVoters("n1", "n2", "n3");
  }

  /** A cluster whose replicated time is known, because all voters have reported. */
  public static TestCluster withTime() {
    TestCluster cluster = new TestCluster();
    cluster.start("n1");
    cluster.start("n2");
    cluster.start("n3");
    return cluster;
  }

  public long nowMillis() {
    return nowMillis;
  }

  /** Advances the clock of every node, and has every voter report it. Accepts a long step. */
  public void passMillis(long millis) {
    nowMillis += millis;
    cluster().voters().forEach(this::reportClock);
    if (store.read(TimeStepRecord::of).isHeld()) {
      NodeName voter = cluster().voters().first();
      new TestProcess(this, voter, cluster().current().getOrDefault(voter, IncarnationNumber.NONE))
          .propose(new TimeCommand.AcceptStep(nowMillis));
    }
    assertEquals(nowMillis, cluster().replicatedTimeMillis());
    if (!store.read(TimeStepRecord::of).leads().isEmpty()) {
      reportClock(cluster().voters().first()); // The next entry drops the reports of a long step.
    }
  }

  private void reportClock(NodeName voter) {
    apply(
        envelope(
            voter,
            cluster().current().getOrDefault(voter, IncarnationNumber.NONE),
            nowMillis,
            ++lastNonce,
            new IncarnationCommand.ReportClock()));
  }

  /** Advances served time by more than this, an hour at a time. None of it counts as an outage. */
  public void serveMoreThan(long millis) {
    for (long passed = 0; passed <= millis; passed += HOUR_MILLIS) {
      AgeRecord age =
          find(view -> view.table(AgeRecord.TABLE).get(OneRow.KEY)).orElse(new AgeRecord(0));
      passMillis(HOUR_MILLIS);
      store.writeOnly(tables -> tables.table(AgeRecord.TABLE).put(OneRow.KEY, age));
      passMillis(1);
    }
  }

  /** Starts a process of the node: registers a new incarnation. */
  public TestProcess start(String node) {
    return start(node, "process-" + ++lastNonce);
  }

  public TestProcess start(String node, String processNonce) {
    NodeName name = new NodeName(node);
    Outcome outcome = register(name, processNonce);
    return new TestProcess(
        this,
        name,
        assertInstanceOf(IncarnationOutcome.IncarnationRegistered.class, outcome).number());
  }

  public Outcome register(NodeName node, String processNonce) {
    return apply(
            envelope(
                node,
                IncarnationNumber.NONE,
                nowMillis,
                ++lastNonce,
                TestCommands.registerIncarnation(processNonce)))
        .outcome();
  }

  public void changeVoters(String... nodes) {
    Set<NodeName> voters = new HashSet<>();
    for (String node : nodes) {
      voters.add(new NodeName(node));
    }
    changeMembers(Membership.ofVoters(voters));
  }

  void changeMembers(Membership members) {
    store.writeOnly(tables -> ReplicatedState.changeMembers(tables, nextPosition(), members));
  }

  public LogPosition nextPosition() {
    return new LogPosition(term, index++);
  }

  /** Begins the next term with a configuration entry, as a new leader does. Returns the term. */
  public long elect() {
    term++;
    changeMembers(cluster().members());
    return term;
  }

  public long nextNonce() {
    return ++lastNonce;
  }

  public Envelope envelope(
      NodeName node, IncarnationNumber incarnation, long clockMillis, long nonce, Command command) {
    return new Envelope(
        node,
        incarnation,
        clockMillis,
        nonce,
        TenantId.DEFAULT,
        "",
        "",
        command.featureLevel(),
        command);
  }

  public Reply apply(Envelope envelope) {
    return apply(List.of(envelope)).get(0);
  }

  /** Applies one entry, and checks that the row counts in the cluster record match the tables. */
  public List<Reply> apply(List<Envelope> envelopes) {
    List<Reply> replies =
        store.write(tables -> ReplicatedState.apply(tables, nextPosition(), new Entry(envelopes)));
    assertEquals(rows(), cluster().rows(), "rows counted");
    return replies;
  }

  public ClusterRecord cluster() {
    return store.read(View::cluster);
  }

  /** Returns the result of the query, if there is one. */
  public <R> Optional<R> find(Function<View, @Nullable R> query) {
    return store.read(view -> Optional.ofNullable(query.apply(view)));
  }

  /** Corrupts the state on purpose. */
  public void corrupt(Consumer<Tables> change) {
    store.writeOnly(change);
  }

  /** Lowers the row limit until the state is nearly full. */
  public void fillUp() {
    long rows = cluster().rows();
    changeCluster(rows, Math.max(5, rows));
  }

  /** Restores the row limit. */
  public void makeRoom() {
    changeCluster(cluster().rows(), 1_000_000);
  }

  /**
   * Lowers the row limit so that one more row makes the state nearly full. The row count must be
   * one less than a multiple of four.
   */
  public void fillUpButForOneRow() {
    long rows = cluster().rows();
    changeCluster(rows, (rows + 1) / 4 * 5);
    assertFalse(cluster().isNearlyFull());
  }

  /** Sets the feature level, as in a cluster formed by an older version. */
  public void changeFeatureLevel(int level) {
    ClusterRecord c = cluster();
    corrupt(tables ->
        tables.putCluster(
            new ClusterRecord(
                c.clusterId(),
                c.epoch(),
                level,
                c.applied(),
                c.replicatedTimeMillis(),
                c.nextIncarnation(),
                c.nextNamespaceNumber(),
                c.rows(),
                c.rowsMax(),
                c.members(),
                c.clockMillis(),
                c.current(),
                c.secret(),
                c.lineage(),
                EpochFloor.NONE)));
  }

  public void changeNextIncarnation(long next) {
    ClusterRecord c = cluster();
    corrupt(tables ->
        tables.putCluster(
            new ClusterRecord(
                c.clusterId(),
                c.epoch(),
                c.featureLevel(),
                c.applied(),
                c.replicatedTimeMillis(),
                next,
                c.nextNamespaceNumber(),
                c.rows(),
                c.rowsMax(),
                c.members(),
                c.clockMillis(),
                c.current(),
                c.secret(),
                c.lineage(),
                EpochFloor.NONE)));
  }

  private void changeCluster(long rows, long rowsMax) {
    ClusterRecord c = cluster();
    corrupt(tables ->
        tables.putCluster(
            new ClusterRecord(
                c.clusterId(),
                c.epoch(),
                c.featureLevel(),
                c.applied(),
                c.replicatedTimeMillis(),
                c.nextIncarnation(),
                c.nextNamespaceNumber(),
                rows,
                rowsMax,
                c.members(),
                c.clockMillis(),
                c.current(),
                c.secret(),
                c.lineage(),
                EpochFloor.NONE)));
  }

  public static void assertRejected(RejectionReason reason, Outcome outcome) {
    assertEquals(reason, assertInstanceOf(Rejected.class, outcome, outcome::toString).reason());
  }

  /** Also checks that a rejected command changed no row. */
  public Outcome assertRejectedWithoutTrace(RejectionReason reason, Supplier<Outcome> proposal) {
    Map<String, String> before = dump();
    Outcome outcome = proposal.get();
    assertRejected(reason, outcome);
    assertEquals(before, dump());
    return outcome;
  }

  /** The number of rows that count towards the cluster's row limit. */
  private long rows() {
    return store.read(view ->
        Schema.CURRENT.tables().stream()
            .map(TableEncoding::id)
            .filter(id -> !id.hasBudget())
            .mapToLong(id -> view.table(id).rows())
            .sum());
  }

  public Map<String, String> dump() {
    return store.read(TestCluster::dump);
  }

  /** All rows except the cluster record, as text. */
  static Map<String, String> dump(View view) {
    Map<String, String> rows = new TreeMap<>();
    for (TableEncoding<?, ?> table : Schema.CURRENT.tables()) {
      view.table(table.id())
          .scanAll((key, row) -> rows.put(table.id() + " " + key, "" + row) == null);
    }
    return rows;
  }
}
