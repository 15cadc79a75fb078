package io.tidemark.http.api.cluster;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.cluster.peer.HistoryReport;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.TlsState;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.operate.ClusterObservation.Overview;
import io.tidemark.node.recovery.archive.ArchiveControl;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The status of a member.
 *
 * @param name the member's name
 * @param role whether the member votes
 * @param state whether the member is reachable
 * @param raftAddress the address for traffic between nodes
 * @param httpAddress the address for HTTP clients
 * @param raftRole its current Raft role: leader, follower, candidate, listener
 * @param leader the leader that it follows
 * @param term the Raft term
 * @param commitIndex its Raft commit index
 * @param appliedIndex the last log index that it has applied
 * @param lag how many entries it is behind
 * @param version the release that it runs
 * @param ready whether it can issue IDs
 * @param draining whether it is drained
 * @param awaitsRejoin whether it has lost its data and waits to be rejoined
 * @param trouble what is wrong with it, if anything
 * @param clock its wall-clock time
 * @param incarnation identifies the current run of its process
 * @param clockOffsetMillis how far its clock is ahead of the median clock
 * @param diskUsableBytes free space on its data disk
 * @param diskTotalBytes size of its data disk
 * @param mapUsedBytes space used in its live store
 * @param mapBytes capacity of its live store
 * @param peerTls its TLS mode for traffic between nodes
 * @param peerCertificateEnds when its peer certificate expires
 * @param historyDiffersFrom the members whose history differs from its own at the same log index
 * @param zone its availability zone
 * @param preferredLeaderZone the zone to which it hands over leadership
 * @param formsAlone whether its settings let it form a new cluster by itself if it loses its data
 * @param recordFault why it can't record its cluster outside its data directory
 * @param archiveFault why this voter could not write the archive if it led
 * @param archiveUntested whether this voter's first test of the archive has no result yet
 */
public record Member(
    String name,
    @Schema(oneOf = MemberStatus.Role.class) String role,
    @Schema(oneOf = MemberStatus.State.class) String state,
    String raftAddress,
    @Nullable String httpAddress,
    @Nullable String raftRole,
    @Nullable String leader,
    @Nullable Long term,
    @Nullable Long commitIndex,
    @Nullable Long appliedIndex,
    @Nullable Long lag,
    @Nullable String version,
    Boolean ready,
    boolean draining,
    @Nullable Boolean awaitsRejoin,
    @Nullable String trouble,
    @Nullable Instant clock,
    @Nullable Long incarnation,
    @Nullable Long clockOffsetMillis,
    @Nullable Long diskUsableBytes,
    @Nullable Long diskTotalBytes,
    @Nullable Long mapUsedBytes,
    @Nullable Long mapBytes,
    @Nullable String peerTls,
    @Nullable Instant peerCertificateEnds,
    @Nullable List<String> historyDiffersFrom,
    @Nullable String zone,
    @Nullable String preferredLeaderZone,
    @Nullable Boolean formsAlone,
    @Nullable String recordFault,
    @Nullable String archiveFault,
    @Nullable Boolean archiveUntested) {

  private static final Vitals NO_VITALS =
      new Vitals(false, 0, 0, -1, 0, null, null, null, null, false, null);

  static Member of(MemberStatus member, Overview overview) {
    long commit =
        overview.members().stream().mapToLong(each -> each.raft().commitIndex()).max().orElse(-1);
    boolean lagKnown = member.raft().appliedIndex() >= 0 && commit >= 0;
    IncarnationNumber incarnation = overview.incarnations().get(member.name());
    OptionalLong median = overview.medianClockMillis();
    boolean offsetKnown = member.process().clockMillis() > 0 && median.isPresent();
    Vitals vitals = Objects.requireNonNullElse(member.process().vitals(), NO_VITALS);
    boolean diskKnown = vitals.diskTotalBytes() > 0;
    boolean mapKnown = vitals.mapBytes() > 0;
    TlsState tls = vitals.tls();
    HistoryReport history = vitals.history();
    String archiveFault = member.raft().health().archiveFault();
    return new Member(
        member.name().value(),
        ApiNames.of(member.role()),
        ApiNames.of(member.state()),
        member.raftAddress(),
        member.process().httpAddress(),
        member.raft().role(),
        Unknowns.name(member.raft().leader()),
        Unknowns.number(member.raft().term()),
        Unknowns.number(member.raft().commitIndex()),
        Unknowns.number(member.raft().appliedIndex()),
        lagKnown ? Math.max(0, commit - member.raft().appliedIndex()) : null,
        member.process().version(),
        member.ready(),
        member.isDraining(),
        member.awaitsRejoin(),
        ApiJson.emptyToNull(member.trouble()),
        Unknowns.time(member.process().clockMillis()),
        incarnation == null ? null : Unknowns.number(incarnation.value()),
        offsetKnown ? member.process().clockMillis() - median.getAsLong() : null,
        diskKnown ? Unknowns.number(vitals.diskUsableBytes()) : null,
        diskKnown ? vitals.diskTotalBytes() : null,
        mapKnown ? Unknowns.number(vitals.mapUsedBytes()) : null,
        mapKnown ? vitals.mapBytes() : null,
        tls == null ? null : tls.mode(),
        tls == null ? null : Unknowns.time(tls.certificateEndMillis()),
        history == null ? null : history.differsFrom(),
        ApiJson.emptyToNull(member.zones().own()),
        ApiJson.emptyToNull(member.zones().preferredLeader()),
        vitals.formsAlone(),
        vitals.recordFault(),
        ArchiveControl.isFault(archiveFault) ? archiveFault : null,
        archiveFault.equals(ArchiveControl.UNTESTED));
  }
}
