package io.tidemark.tools.snapshot;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MasterKey;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.replica.disk.DurabilityMarker;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.ReplicaDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** The data directory of the node n1, whose log and records a test writes one by one. */
final class StoppedNode {
  static final NamespaceName INVOICES = new NamespaceName("invoices");
  static final LineCommand.ReserveRange ONE_INVOICE =
      new LineCommand.ReserveRange(
          INVOICES, 1, PeriodLabel.NONE, 1, 1, TimeWindow.EMPTY, false, DocumentDetails.NONE);
  private static final String CLUSTER = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
  private static final NodeName NODE = new NodeName("n1");

  final Path root;
  final Path log;
  final ReplicaDirectory replica;
  private final @Nullable DataKey key;
  private IncarnationNumber incarnation = IncarnationNumber.NONE;
  private long index = -1;

  StoppedNode(Path root, @Nullable MasterKey master) throws Exception {
    this.root = root;
    this.key = master == null ? null : DataKey.generate(master);
    this.replica = new ReplicaDirectory(DataDirectory.replicaIn(root));
    this.log = root.resolve("raft", CLUSTER, "current", "log_inprogress_0");
    try (DataDirectory directory = open()) {
      directory.record(Identity.prepared(CLUSTER, NODE, new TreeMap<>(), null).formed());
    }
    Files.createDirectories(replica.snapshots());
    Files.createDirectories(log.getParent());
    Files.writeString(log, "RaftLog1");
    recordTerm(1);
    configure(List.of(), List.of("n1"));
    append(
        new IncarnationCommand.RegisterIncarnation(
            "p", new ClusterSecret("5e".repeat(ClusterSecret.BYTES)), FeatureLevel.LATEST));
    incarnation = new IncarnationNumber(1);
    append(
        new NamespaceCommand.PutNamespace(
            INVOICES,
            NamespaceRule.of(SequenceRule.DEFAULT),
            new Precondition.None(),
            false,
            false));
  }

  DataDirectory open() throws StartRefusedException {
    return DataDirectory.open(root, NODE);
  }

  LogPosition bind(String ref) throws IOException {
    return append(new IdempotentCommand.BindRef(ref, ONE_INVOICE));
  }

  LogPosition append(Command command) throws IOException {
    Envelope envelope =
        new Envelope(
            NODE,
            incarnation,
            System.currentTimeMillis(),
            index + 1,
            TenantId.DEFAULT,
            "",
            "",
            command.featureLevel(),
            command);
    byte[] bytes = EntryEncoding.encode(new Entry(List.of(envelope)));
    ByteString stored =
        ByteString.copyFrom(key == null ? bytes : EncryptedEntry.encrypt(bytes, key));
    return write(
        LogEntryProto.newBuilder()
            .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(stored)));
  }

  /** Logs a configuration, which is a joint one if it has former voters. */
  LogPosition configure(List<String> former, List<String> voters) throws IOException {
    return write(
        LogEntryProto.newBuilder()
            .setConfigurationEntry(
                RaftConfigurationProto.newBuilder()
                    .addAllOldPeers(peers(former))
                    .addAllPeers(peers(voters))));
  }

  void recordCommit(String member, LogPosition position) throws IOException {
    PeerProgressStore store = PeerProgressStore.open(root.resolve("sightings"));
    store.record(new NodeName(member), new Probe.ObservedProgress(0, "", position.index()));
    store.save();
  }

  void recordApplied(LogPosition position) throws IOException {
    DurabilityMarkerFile.open(replica.durabilityMarker())
        .begin(DurabilityMarker.empty(CLUSTER).withApplied(position));
  }

  void recordTerm(long term) throws IOException {
    Files.writeString(log.resolveSibling("raft-meta"), "term=%d\nvotedFor=n1\n".formatted(term));
  }

  private static List<RaftPeerProto> peers(List<String> names) {
    return names.stream()
        .map(name -> RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(name)).build())
        .toList();
  }

  private LogPosition write(LogEntryProto.Builder entry) throws IOException {
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    entry.setTerm(1).setIndex(++index).build().writeDelimitedTo(frame);
    CRC32C crc = new CRC32C();
    crc.update(frame.toByteArray());
    frame.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array());
    Files.write(log, frame.toByteArray(), StandardOpenOption.APPEND);
    return new LogPosition(1, index);
  }
}
