package io.tidemark.node.cluster.start;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.cluster.formation.Sightings;
import io.tidemark.node.cluster.formation.StaleDiskCheck;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.config.identity.NodeFile;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.support.schedule.BackgroundRead;
import io.tidemark.node.support.schedule.BlockingIo;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a disk that went back in time from voting and serving (ADR 41). It connects {@link
 * Sightings} to the data directory, the {@link ProgressRecord} and the probes of peers.
 * Thread-safe.
 */
public final class OlderDiskGuard {

  private static final Logger LOG = LoggerFactory.getLogger(OlderDiskGuard.class);

  /** How long a disk with records outside the data directory may take before it counts as hung. */
  public static final Duration RECORD_WAIT_MAX = Duration.ofSeconds(10);

  /** How long a halt or a shutdown waits for its last write. */
  private static final long LAST_WRITE_MILLIS_MAX = 1_000;

  private final NodeConfig config;
  private final DataDirectory directory;
  private final FaultHandler faults;
  private final SightingsFile<Sightings.Saved> file;
  private final Sightings sightings;
  private final AtomicBoolean halting = new AtomicBoolean();
  private volatile @Nullable ProgressRecord record;
  private volatile LongSupplier committedIndex = () -> -1;

  /**
   * Reads what the directory has saved.
   *
   * @throws IOException if that is damaged
   */
  public OlderDiskGuard(NodeConfig config, DataDirectory directory, FaultHandler faults)
      throws IOException {
    this.config = config;
    this.directory = directory;
    this.faults = faults;
    this.file =
        new SightingsFile<>(NodeFile.DISK_HISTORY.in(directory.root()), Sightings.Saved.class);
    Identity identity = directory.identity().orElse(null);
    if (identity != null && identity.phase() == Identity.Phase.RESTORED) {
      recordOf(identity).delete(); // A restore that is repeated has the same cluster id.
    }
    if (identity == null || identity.phase() == Identity.Phase.RESTORED) {
      Files.deleteIfExists(file.path()); // Release 1.4.0 leaves it when it empties a directory.
    }
    this.sightings =
        new Sightings(
            file.read()
                .filter(saved -> identity != null && isOf(saved, identity))
                .orElse(Sightings.Saved.NOTHING));
  }

  private static boolean isOf(Sightings.Saved saved, Identity identity) {
    return saved.own() == null || saved.own().clusterId().equals(identity.clusterId());
  }

  private ProgressRecord recordOf(Identity identity) {
    return new ProgressRecord(
        config, identity.clusterId(), ProgressRecord.FileSystems.OF_MACHINE, System::nanoTime);
  }

  /**
   * Compares the disk with what this machine knows of it.
   *
   * @param nonce random
   * @param lastIndex the end of the log or the snapshot
   */
  public void begin(long nonce, long lastIndex) throws StartRefusedException {
    Optional<String> saved = sightings.begin(identity(), nonce, lastIndex);
    if (saved.isPresent()) {
      throw refusal(saved.get());
    }
    ProgressRecord outside = recordOf(identity());
    record = outside;
    for (ProgressRecord.Found found : readInTime(outside)) {
      Optional<String> finding =
          sightings.check(new Sightings.Evidence("its record " + found.file(), found.seen()));
      if (finding.isPresent()) {
        throw new StartRefusedException(
            StartRefusedException.Kind.CONFLICT,
            "%s. To accept this copy on purpose, which repeats IDs, run: %s"
                .formatted(
                    advice(finding.get()),
                    FormationRecord.forgetCommand(
                        config.dataDir(), found.file().resolveSibling(""))));
      }
    }
  }

  private static List<ProgressRecord.Found> readInTime(ProgressRecord outside) {
    Optional<List<ProgressRecord.Found>> found =
        new BackgroundRead<Optional<List<ProgressRecord.Found>>>(
                "the state directory",
                Optional.empty(),
                RECORD_WAIT_MAX,
                () -> Optional.of(outside.read()))
            .get();
    if (found.isEmpty()) {
      outside.unreadable("its state directory didn't respond");
    }
    return found.orElse(List.of());
  }

  /** Compares the disk with what a peer has seen of it, while the node starts. */
  void require(NodeName peer, Probe.Response probe) throws StartRefusedException {
    Optional<String> finding = judge(peer.value(), probe.sightings().get(config.name().value()));
    if (finding.isPresent()) {
      saveIfPossible();
      throw refusal(finding.get());
    }
  }

  /**
   * Compares the voters' sightings with this node's, while it starts, and saves any dispute.
   *
   * @param ofVoters the sightings of those that have responded
   * @return why this node must wait
   */
  Optional<String> compare(
      Map<NodeName, Map<String, Sighting>> ofVoters, Set<NodeName> voters, Set<NodeName> members) {
    sightings.retainDisputes(texts(voters));
    ofVoters.forEach((voter, theirs) -> sightings.compare(voter.value(), theirs, texts(members)));
    if (isDisputed()) {
      saveIfPossible();
    }
    return sightings.dispute().map(this::describe);
  }

  boolean isDisputed() {
    return sightings.dispute().isPresent();
  }

  private static Set<String> texts(Set<NodeName> names) {
    return names.stream().map(NodeName::value).collect(Collectors.toSet());
  }

  private String describe(Sightings.Dispute dispute) {
    return "node %s doesn't vote, because it and node %s have seen two histories of node %s: that node has run from an older copy of its disk, and IDs may have repeated. Keep %s, which may have entries that no other node has. Stop all nodes, and restore the cluster with a bound that covers both histories. Only if no ID was issued while the copy ran, you can instead put the newest directory of %s back, and rejoin the nodes that ran with the copy"
        .formatted(
            config.name(), dispute.voter(), dispute.member(), config.dataDir(), dispute.member());
  }

  StartRefusedException refusal(String finding) {
    return new StartRefusedException(StartRefusedException.Kind.CONFLICT, advice(finding));
  }

  private String advice(String finding) {
    return StaleDiskCheck.advice(config.name(), config.dataDir(), finding);
  }

  /** Durably records the start. To be called after all checks, and before Raft runs. */
  public void run() throws IOException {
    sightings.run();
    save();
  }

  /** Sets the source of an index that is committed and flushed. It must not block. */
  public void follow(LongSupplier committed) {
    committedIndex = committed;
  }

  /** Returns the highest index that this disk has known to be committed, in any process. */
  public long heldIndex() {
    return sightings.heldIndex();
  }

  /** Returns the sightings of the other members, by name. */
  public SortedMap<String, Sighting> others() {
    return sightings.others();
  }

  /**
   * Returns the sightings that a peer should compare with its own. Those of former members matter
   * only to a peer with another configuration, in which they may still be members.
   */
  public SortedMap<String, Sighting> othersFor(NodeName peer) {
    SortedMap<String, Sighting> known = sightings.others();
    Sighting ofPeer = known.get(peer.value());
    Identity.KnownMembers members = identity().members();
    if (ofPeer != null && ofPeer.membersIndex() == members.index()) {
      known.keySet().retainAll(texts(members.peers().keySet()));
    }
    return known;
  }

  /**
   * Judges what the sender of a probe has seen of this running node, and halts it if it is behind.
   * It also halts if a voter has seen another history of a member, as after a partition; its next
   * start then waits.
   *
   * @return the sightings for the response, this node's own included; empty if it halts, so that no
   *     starting node counts it
   */
  public Optional<SortedMap<String, Sighting>> respond(Probe.Request request) {
    Map<String, Sighting> theirs = request.others();
    // First, because an older copy must not get the advice for a node that may be intact.
    judge(request.node(), theirs == null ? request.seen() : theirs.get(config.name().value()))
        .map(this::advice)
        .or(() -> dispute(request))
        .ifPresent(this::halt);
    if (halting.get()) {
      return Optional.empty();
    }
    SortedMap<String, Sighting> known = sightings.others();
    report().ifPresent(own -> known.put(config.name().value(), own));
    return Optional.of(known);
  }

  private Optional<String> dispute(Probe.Request request) {
    Map<String, Sighting> theirs = request.others();
    Identity.KnownMembers members = identity().members();
    boolean fromVoter =
        members.peers().keySet().stream()
            .anyMatch(
                name -> name.value().equals(request.node()) && !members.listeners().contains(name));
    if (theirs != null && fromVoter) {
      sightings.compare(request.node(), theirs, texts(members.peers().keySet()));
    }
    return sightings.dispute().map(this::describe);
  }

  /** Records a peer's report of itself. */
  public void record(NodeName peer, Probe.Response probe) {
    Sighting report = probe.sightings().get(peer.value());
    if (report != null) {
      sightings.record(peer.value(), report);
    }
  }

  private Optional<String> judge(String peer, @Nullable Sighting seen) {
    return seen == null ? Optional.empty() : sightings.judge(peer, seen);
  }

  /** A joining node reports nothing, because its addition may be abandoned. */
  private Optional<Sighting> report() {
    Identity identity = identity();
    return Optional.of(sightings.advance(identity.members().index(), committedIndex.getAsLong()))
        .filter(_ -> identity.phase() == Identity.Phase.FORMED);
  }

  private void halt(String detail) {
    if (!halting.getAndSet(true)) {
      Fault fault = new Fault(Fault.Cause.OLDER_DISK, detail, null);
      var _ = lastWrite(this::saveIfPossible).whenComplete((_, _) -> faults.halt(fault));
    }
  }

  /** Writes the sightings to the data directory. If that fails, the next call retries. */
  public void saveIfPossible() {
    try {
      save();
    } catch (IOException e) {
      LOG.warn("{} could not be saved", file.path(), e);
    }
  }

  /** Reads and writes under one lock, so that an earlier state never replaces a later one. */
  private void save() throws IOException {
    synchronized (file) {
      var _ = report();
      file.write(sightings.saved());
    }
  }

  /** Writes the record outside the data directory, whose disk may hang. */
  public void keepRecord() {
    report().ifPresent(Objects.requireNonNull(record)::write);
  }

  /** Returns why the record outside the data directory can't be relied on. */
  public Optional<String> recordFault() {
    return Optional.ofNullable(record).flatMap(ProgressRecord::fault);
  }

  /** Saves the progress of a process whose Raft server has stopped. */
  public void close() {
    saveIfPossible();
    lastWrite(this::keepRecord).handle((_, thrown) -> thrown == null).join();
  }

  private static CompletableFuture<Void> lastWrite(Runnable write) {
    return CompletableFuture.runAsync(write, BlockingIo.THREADS)
        .orTimeout(LAST_WRITE_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  private Identity identity() {
    return directory.identity().orElseThrow();
  }
}
