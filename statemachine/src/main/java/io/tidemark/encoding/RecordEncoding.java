package io.tidemark.encoding;

import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.window.WorkerRecord;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Encodes stored records as {@code [version, field, ...]}. Each record type has its own version.
 */
public final class RecordEncoding {

  /**
   * A cluster record has version 2 if its floor is exact. This stops versions of Tidemark that
   * don't support exact floors from applying the cluster's log.
   */
  private static final int CLUSTER_VERSION = 2;

  private static final int NAMESPACE_VERSION = 1;
  private static final int LINE_VERSION = 1;
  private static final int RANGE_VERSION = 1;
  private static final int INCARNATION_VERSION = 1;
  private static final int WORKER_VERSION = 1;

  private RecordEncoding() {}

  /** Returns the key of the cluster record, the only row of table {@code meta}. */
  public static byte[] clusterKey() {
    return new KeyWriter().cluster().text("cluster").toBytes();
  }

  /** Encodes the cluster record deterministically. */
  public static byte[] encode(ClusterRecord cluster) {
    return CborWriter.encode(out -> writeCluster(out, cluster));
  }

  /**
   * Decodes the cluster record.
   *
   * @throws EncodingException if the bytes are not a cluster record
   */
  public static ClusterRecord decodeCluster(byte[] bytes) {
    return CborReader.decode("a cluster record", bytes, RecordEncoding::readCluster);
  }

  private static void writeCluster(CborWriter out, ClusterRecord cluster) {
    ClusterSecret secret = cluster.secret();
    Membership members = cluster.members();
    boolean floored = !cluster.floor().equals(EpochFloor.NONE);
    boolean located = floored || members.index() >= 0 || !members.listeners().isEmpty();
    boolean appended = located || secret != null || !cluster.lineage().equals(cluster.clusterId());
    out.array(floored ? 19 : located ? 18 : appended ? 15 : 13)
        .number(cluster.floor().exact() ? CLUSTER_VERSION : 1)
        .text(cluster.clusterId())
        .number(cluster.epoch())
        .number(cluster.featureLevel())
        .item(cluster.applied(), ValueEncoding::writePosition)
        .number(cluster.replicatedTimeMillis())
        .number(cluster.nextIncarnation())
        .number(cluster.nextNamespaceNumber())
        .number(cluster.rows())
        .number(cluster.rowsMax())
        .list(new TreeSet<>(members.voters()), (item, voter) -> item.text(voter.value()));
    writeByNode(out, cluster.clockMillis(), Long::longValue);
    writeByNode(out, cluster.current(), IncarnationNumber::value);
    if (appended) {
      (secret == null ? out.nullValue() : out.text(secret.hex())).text(cluster.lineage());
    }
    if (located) {
      out.number(members.index())
          .list(new TreeSet<>(members.listeners()), (item, node) -> item.text(node.value()));
      writeAddresses(out, members.addresses());
    }
    if (floored) {
      out.array(2).number(cluster.floor().values()).number(cluster.floor().timeMillis()).end();
    }
    out.end();
  }

  private static ClusterRecord readCluster(CborReader in) {
    boolean exact = in.open().version(CLUSTER_VERSION) > 1;
    String clusterId = in.text();
    long epoch = in.number();
    int featureLevel = in.smallNumber();
    LogPosition applied = ValueEncoding.readPosition(in);
    long replicatedTimeMillis = in.number();
    long nextIncarnation = in.number();
    long nextNamespaceNumber = in.number();
    long rows = in.number();
    long rowsMax = in.number();
    SortedSet<NodeName> voters = readNodes(in);
    SortedMap<NodeName, Long> clockMillis = readByNode(in, CborReader::number);
    SortedMap<NodeName, IncarnationNumber> current = readByNode(in, ValueEncoding::readIncarnation);
    ClusterSecret secret = in.hasMore() ? in.optional(RecordEncoding::readSecret) : null;
    String lineage = in.hasMore() ? in.text() : clusterId;
    Membership members =
        in.hasMore()
            ? new Membership(in.number(), voters, readNodes(in), readByNode(in, CborReader::text))
            : Membership.ofVoters(voters);
    EpochFloor floor = in.hasMore() ? readFloor(in, exact) : EpochFloor.NONE;
    in.close();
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

  private static void writeAddresses(CborWriter out, Map<NodeName, String> addresses) {
    out.array(2 * addresses.size());
    new TreeMap<>(addresses).forEach((node, address) -> out.text(node.value()).text(address));
    out.end();
  }

  private static EpochFloor readFloor(CborReader in, boolean exact) {
    in.open();
    EpochFloor floor = new EpochFloor(in.number(), in.number(), exact);
    in.closeExactly();
    return floor;
  }

  private static ClusterSecret readSecret(CborReader in) {
    return new ClusterSecret(in.text());
  }

  /** Writes alternating names and numbers, sorted by name. */
  static <V> void writeByNode(CborWriter out, Map<NodeName, V> byNode, Function<V, Long> numberOf) {
    out.array(2 * byNode.size());
    new TreeMap<>(byNode)
        .forEach((node, value) -> out.text(node.value()).number(numberOf.apply(value)));
    out.end();
  }

  static <V> SortedMap<NodeName, V> readByNode(CborReader in, Function<CborReader, V> value) {
    in.open();
    SortedMap<NodeName, V> byNode = new TreeMap<>();
    while (in.hasMore()) {
      byNode.put(new NodeName(in.text()), value.apply(in));
    }
    in.closeExactly();
    return byNode;
  }

  private static SortedSet<NodeName> readNodes(CborReader in) {
    return new TreeSet<>(in.list(item -> new NodeName(item.text())));
  }

  static void writeNamespace(CborWriter out, NamespaceRecord namespace) {
    boolean reprinted = !namespace.formerTemplates().isEmpty();
    boolean flagged = reprinted || namespace.neverIssued();
    boolean closed = flagged || namespace.closedMillis() != 0;
    out.array(11 + (closed ? 1 : 0) + (flagged ? 1 : 0) + (reprinted ? 1 : 0))
        .number(NAMESPACE_VERSION)
        .text(namespace.tenant().value())
        .text(namespace.name().value())
        .number(namespace.number())
        .number(namespace.generation())
        .item(namespace.rule(), ValueEncoding::writeRule)
        .flag(namespace.reserved())
        .flag(namespace.deleted())
        .number(namespace.changeNonce())
        .number(namespace.changeIncarnation().value())
        .number(namespace.changedMillis());
    if (closed) {
      out.number(namespace.closedMillis());
    }
    if (flagged) {
      out.flag(namespace.neverIssued());
    }
    if (reprinted) {
      out.list(namespace.formerTemplates(), CborWriter::text);
    }
    out.end();
  }

  static NamespaceRecord readNamespace(CborReader in) {
    in.open().version(NAMESPACE_VERSION);
    NamespaceRecord namespace =
        new NamespaceRecord(
            new TenantId(in.text()),
            new NamespaceName(in.text()),
            in.number(),
            in.number(),
            ValueEncoding.readRule(in),
            in.flag(),
            in.flag(),
            in.number(),
            ValueEncoding.readIncarnation(in),
            in.number(),
            in.hasMore() ? in.number() : 0,
            in.hasMore() && in.flag(),
            in.hasMore() ? in.list(CborReader::text) : List.of());
    in.close();
    return namespace;
  }

  static void writeLine(CborWriter out, LineRecord line) {
    boolean dated = !line.lastDay().isEmpty();
    out.array(6 + (dated ? 2 : ValueEncoding.periodItems(line.period())))
        .number(LINE_VERSION)
        .number(line.highWaterMark())
        .number(line.reservedTotal())
        .number(line.rangesKept())
        .number(line.raiseNonce())
        .number(line.raiseIncarnation().value());
    if (dated) {
      out.item(line.period(), ValueEncoding::writeWindow).text(line.lastDay());
    } else {
      out.item(line.period(), ValueEncoding::writePeriod);
    }
    out.end();
  }

  static LineRecord readLine(CborReader in) {
    in.open().version(LINE_VERSION);
    LineRecord line =
        new LineRecord(
            in.number(),
            in.number(),
            in.smallNumber(),
            in.number(),
            ValueEncoding.readIncarnation(in),
            ValueEncoding.readPeriod(in),
            in.hasMore() ? in.text() : "");
    in.close();
    return line;
  }

  static void writeRange(CborWriter out, RangeRecord range) {
    out.array(5)
        .number(RANGE_VERSION)
        .number(range.end())
        .number(range.incarnation().value())
        .number(range.reservedMillis())
        .number(range.sealedEnd())
        .end();
  }

  static RangeRecord readRange(CborReader in) {
    in.open().version(RANGE_VERSION);
    RangeRecord range =
        new RangeRecord(in.number(), ValueEncoding.readIncarnation(in), in.number(), in.number());
    in.close();
    return range;
  }

  static void writeIncarnation(CborWriter out, IncarnationRecord incarnation) {
    boolean appended = incarnation.knownLevel() > 1;
    out.array(appended ? 7 : 6)
        .number(INCARNATION_VERSION)
        .text(incarnation.node().value())
        .number(incarnation.registeredMillis())
        .text(incarnation.processNonce())
        .item(incarnation.window(), ValueEncoding::writeWindow)
        .number(incarnation.windowNonce());
    if (appended) {
      out.number(incarnation.knownLevel());
    }
    out.end();
  }

  static IncarnationRecord readIncarnation(CborReader in) {
    in.open().version(INCARNATION_VERSION);
    IncarnationRecord incarnation =
        new IncarnationRecord(
            new NodeName(in.text()),
            in.number(),
            in.text(),
            ValueEncoding.readWindow(in),
            in.number(),
            in.hasMore() ? in.smallNumber() : 1);
    in.close();
    return incarnation;
  }

  static void writeWorker(CborWriter out, WorkerRecord worker) {
    out.array(5 + WorkerRangeEncoding.items(worker.workers()))
        .number(WORKER_VERSION)
        .number(worker.owner().value())
        .text(worker.node().value())
        .item(worker.window(), ValueEncoding::writeWindow)
        .number(worker.windowNonce());
    WorkerRangeEncoding.append(out, worker.workers());
    out.end();
  }

  static WorkerRecord readWorker(CborReader in) {
    in.open().version(WORKER_VERSION);
    WorkerRecord worker =
        new WorkerRecord(
            ValueEncoding.readIncarnation(in),
            new NodeName(in.text()),
            ValueEncoding.readWindow(in),
            in.number(),
            WorkerRangeEncoding.read(in));
    in.close();
    return worker;
  }
}
