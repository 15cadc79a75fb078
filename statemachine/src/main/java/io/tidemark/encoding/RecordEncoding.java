package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.FLAG;
import static io.tidemark.encoding.Codec.NUMBER;
import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.inline;
import static io.tidemark.encoding.Codec.sortedMap;
import static io.tidemark.encoding.Codec.tuple;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.CLOCKS;
import static io.tidemark.encoding.ValueEncoding.CLUSTER_SECRET;
import static io.tidemark.encoding.ValueEncoding.INCARNATION;
import static io.tidemark.encoding.ValueEncoding.NAME;
import static io.tidemark.encoding.ValueEncoding.NODE;
import static io.tidemark.encoding.ValueEncoding.PROPOSAL;
import static io.tidemark.encoding.ValueEncoding.TENANT;
import static io.tidemark.encoding.ValueEncoding.TEXTS;
import static io.tidemark.encoding.ValueEncoding.WINDOW;
import static io.tidemark.encoding.ValueEncoding.WORKER_RANGE;

import io.tidemark.core.command.ProposalId;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.LastRange;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.PendingSummary;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.line.UseSamples;
import io.tidemark.core.line.UseSamples.Sample;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WorkerRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Encodes stored records as {@code [version, field, ...]}. Each record type has its own version.
 */
public final class RecordEncoding {

  /**
   * A cluster record has version 2 if its floor is exact. This stops versions of Tidemark that
   * don't support exact floors from applying the cluster's log.
   */
  private static final int CLUSTER_VERSION = 2;

  private static final Codec<FormerRetention> FORMER_RETENTION =
      array(f ->
          new FormerRetention(
              f.number(FormerRetention::millis), f.number(FormerRetention::untilMillis)));

  static final Codec<NamespaceRecord> NAMESPACE_RECORD = versioned(RecordEncoding::namespace);

  private static final Codec<Sample> SAMPLE =
      inline(f -> new Sample(f.number(Sample::millis), f.number(Sample::total)));

  private static final Codec<UseSamples> USE_SAMPLES =
      array(f ->
          new UseSamples(
              f.field(SAMPLE, UseSamples::older),
              f.field(SAMPLE, UseSamples::newer),
              f.number(UseSamples::latestMillis)));

  private static final Codec<LastRange> LAST_RANGE =
      array(f ->
          new LastRange(
              f.number(LastRange::first),
              f.number(LastRange::end),
              f.field(INCARNATION, LastRange::incarnation),
              f.number(LastRange::reservedMillis),
              f.number(LastRange::leaderTerm),
              f.number(LastRange::nonce)));

  private static final Codec<PendingSummary> PENDING_SUMMARY =
      array(f ->
          new PendingSummary(
              f.number(PendingSummary::minute),
              f.number(PendingSummary::last),
              f.number(PendingSummary::count)));

  static final Codec<LineRecord> LINE_RECORD =
      versioned(f ->
          new LineRecord(
              f.number(LineRecord::highWaterMark),
              f.number(LineRecord::reservedTotal),
              f.integer(LineRecord::rangesKept),
              f.number(LineRecord::raiseNonce),
              f.field(INCARNATION, LineRecord::raiseIncarnation),
              f.optional(WINDOW, LineRecord::period, TimeWindow.EMPTY),
              f.optional(TEXT, LineRecord::lastDay, ""),
              f.optional(USE_SAMPLES, LineRecord::samples, UseSamples.NONE),
              f.optional(LAST_RANGE, LineRecord::lastRange, LastRange.NONE),
              f.optional(PENDING_SUMMARY, LineRecord::summary, PendingSummary.NONE)));

  static final Codec<RangeRecord> RANGE_RECORD =
      versioned(f ->
          new RangeRecord(
              f.number(RangeRecord::end),
              f.field(INCARNATION, RangeRecord::incarnation),
              f.number(RangeRecord::reservedMillis),
              f.number(RangeRecord::sealedEnd)));

  static final Codec<IncarnationRecord> INCARNATION_RECORD =
      versioned(f ->
          new IncarnationRecord(
              f.field(NODE, IncarnationRecord::node),
              f.number(IncarnationRecord::registeredMillis),
              f.text(IncarnationRecord::processNonce),
              f.field(WINDOW, IncarnationRecord::window),
              f.number(IncarnationRecord::windowNonce),
              f.has(row -> row.knownLevel() > 1) ? f.integer(IncarnationRecord::knownLevel) : 1));

  static final Codec<WorkerRecord> WORKER_RECORD =
      versioned(f ->
          new WorkerRecord(
              f.field(INCARNATION, WorkerRecord::owner),
              f.field(NODE, WorkerRecord::node),
              f.field(WINDOW, WorkerRecord::window),
              f.number(WorkerRecord::windowNonce),
              f.ifPresent(WORKER_RANGE, WorkerRecord::workers)));

  private static final Codec<LogPosition> POSITION =
      tuple(f -> new LogPosition(f.number(LogPosition::term), f.number(LogPosition::index)));

  private static final Codec<SortedSet<NodeName>> NODES =
      NODE.list().map(TreeSet::new, List::copyOf);
  private static final Codec<SortedMap<NodeName, String>> ADDRESSES = sortedMap(NODE, TEXT);
  private static final Codec<SortedMap<NodeName, IncarnationNumber>> CURRENT =
      sortedMap(NODE, INCARNATION);
  private static final Codec<ClusterRecord> CLUSTER = array(RecordEncoding::cluster);

  private static final Codec<Membership> MEMBERSHIP =
      versioned(f -> f.field(members(f.field(NODES, Membership::voters)), members -> members));

  private RecordEncoding() {}

  /** Encodes a configuration entry for the archive, independently of Ratis' format. */
  public static byte[] encodeMembership(Membership members) {
    return MEMBERSHIP.encode(members);
  }

  /**
   * Decodes a configuration entry.
   *
   * @throws EncodingException if it is malformed, or of a later version
   */
  public static Membership decodeMembership(byte[] bytes) {
    return MEMBERSHIP.decode("configuration", bytes);
  }

  /** Returns the key of the cluster record, the only row of table {@code meta}. */
  public static byte[] clusterKey() {
    return new RowKeyWriter().cluster().text("cluster").toBytes();
  }

  /** Encodes the cluster record deterministically. */
  public static byte[] encode(ClusterRecord cluster) {
    return CLUSTER.encode(cluster);
  }

  /**
   * Decodes the cluster record.
   *
   * @throws EncodingException if the bytes are not a cluster record
   */
  public static ClusterRecord decodeCluster(byte[] bytes) {
    return CLUSTER.decode("a cluster record", bytes);
  }

  private static NamespaceRecord namespace(Fields<NamespaceRecord> f) {
    TenantId tenant = f.field(TENANT, NamespaceRecord::tenant);
    NamespaceName name = f.field(NAME, NamespaceRecord::name);
    long number = f.number(NamespaceRecord::number);
    long generation = f.number(NamespaceRecord::generation);
    NamespaceRule rule = f.field(RuleEncoding.RULE, NamespaceRecord::rule);
    boolean reserved = f.flag(row -> row.pastUse().reserved());
    boolean deleted = f.flag(NamespaceRecord::deleted);
    ProposalId lastChange = f.field(PROPOSAL, NamespaceRecord::lastChange);
    long changedMillis = f.number(NamespaceRecord::changedMillis);
    long closedMillis = f.optional(NUMBER, row -> row.pastUse().closedMillis(), 0L);
    boolean neverIssued = f.optional(FLAG, row -> row.pastUse().neverIssued(), false);
    List<String> formerTemplates =
        f.optional(TEXTS, row -> row.pastUse().formerTemplates(), List.of());
    FormerRetention formerRetention =
        f.optional(FORMER_RETENTION, NamespaceRecord::formerRetention, FormerRetention.NONE);
    String spelling = f.optional(TEXT, row -> row.pastUse().spelling(), "");
    boolean createdLate = f.optional(FLAG, row -> row.pastUse().createdLate(), false);
    long cosmeticChanges = f.optional(NUMBER, NamespaceRecord::cosmeticChanges, 0L);
    PastUse pastUse =
        new PastUse(reserved, closedMillis, neverIssued, formerTemplates, spelling, createdLate);
    return new NamespaceRecord(
        tenant,
        name,
        number,
        generation,
        rule,
        pastUse,
        deleted,
        lastChange,
        changedMillis,
        formerRetention,
        cosmeticChanges);
  }

  private static ClusterRecord cluster(Fields<ClusterRecord> f) {
    boolean exact = f.version(CLUSTER_VERSION, c -> c.floor().exact() ? CLUSTER_VERSION : 1) > 1;
    String clusterId = f.text(ClusterRecord::clusterId);
    long epoch = f.number(ClusterRecord::epoch);
    int featureLevel = f.integer(ClusterRecord::featureLevel);
    LogPosition applied = f.field(POSITION, ClusterRecord::applied);
    long replicatedTimeMillis = f.number(ClusterRecord::replicatedTimeMillis);
    long nextIncarnation = f.number(ClusterRecord::nextIncarnation);
    long nextNamespaceNumber = f.number(ClusterRecord::nextNamespaceNumber);
    long rows = f.number(ClusterRecord::rows);
    long rowsMax = f.number(ClusterRecord::rowsMax);
    SortedSet<NodeName> voters = f.field(NODES, c -> c.members().voters());
    SortedMap<NodeName, Long> clockMillis = f.field(CLOCKS, ClusterRecord::clockMillis);
    SortedMap<NodeName, IncarnationNumber> current = f.field(CURRENT, ClusterRecord::current);
    ClusterSecret secret =
        f.has(RecordEncoding::storesLineage)
            ? f.nullable(CLUSTER_SECRET, ClusterRecord::secret)
            : null;
    String lineage =
        f.has(RecordEncoding::storesLineage) ? f.text(ClusterRecord::lineage) : clusterId;
    Membership members =
        f.has(RecordEncoding::storesMembers)
            ? f.field(members(voters), ClusterRecord::members)
            : Membership.ofVoters(voters);
    EpochFloor floor = f.optional(floor(exact), ClusterRecord::floor, EpochFloor.NONE);
    return new ClusterRecord(
        clusterId,
        epoch,
        featureLevel,
        applied,
        replicatedTimeMillis,
        nextIncarnation,
        nextNamespaceNumber,
        rows,
        rowsMax,
        members,
        clockMillis,
        current,
        secret,
        lineage,
        floor);
  }

  private static Codec<Membership> members(SortedSet<NodeName> voters) {
    return inline(f ->
        new Membership(
            f.number(Membership::index),
            voters,
            f.field(NODES, Membership::listeners),
            f.field(ADDRESSES, Membership::addresses)));
  }

  private static Codec<EpochFloor> floor(boolean exact) {
    return tuple(
        f -> new EpochFloor(f.number(EpochFloor::values), f.number(EpochFloor::timeMillis), exact));
  }

  private static boolean storesLineage(ClusterRecord cluster) {
    return storesMembers(cluster)
        || cluster.secret() != null
        || !cluster.lineage().equals(cluster.clusterId());
  }

  private static boolean storesMembers(ClusterRecord cluster) {
    return cluster.members().index() >= 0
        || !cluster.members().listeners().isEmpty()
        || !cluster.floor().equals(EpochFloor.NONE);
  }
}
