package io.tidemark.node.recovery.archive;

import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.support.objectstore.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps leaders from continuing a copy of the archive, which would leave an original that looks
 * complete.
 *
 * <ol>
 *   <li>The first location is that of a leader that finds its own history there.
 *   <li>Another is recorded only if objects written through it appear at a recorded one, and the
 *       reverse.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class RecordedLocations {
  private static final Logger LOG = LoggerFactory.getLogger(RecordedLocations.class);

  private static final long SURVEY_MILLIS = 5_000;
  private static final long PROBE_MILLIS_MAX = 5_000;

  /** A failed comparison costs requests, and can leave an object behind. */
  private static final long RETRY_MILLIS = 60_000;

  private final ArchiveHost host;
  private final NodeName self;
  private final String own;
  private final LongSupplier millis;
  private final AtomicBoolean surveying = new AtomicBoolean();
  private volatile long surveyDueMillis = Long.MIN_VALUE;
  private volatile List<String> strayVoters = List.of();

  /** When each location that failed the comparison is tried again. Guarded by this. */
  private final Map<String, Long> retryMillis = new HashMap<>();

  RecordedLocations(ArchiveHost host, NodeName self, String own, LongSupplier millis) {
    this.host = host;
    this.self = self;
    this.own = own;
    this.millis = millis;
  }

  /** Fails unless this node may write at its location. A leader records the first ones here. */
  void require(ObjectStore store) throws IOException {
    if (record().filter(record -> record.chain().locations().isEmpty()).isPresent()) {
      survey(store);
    }
    ArchiveRecord record = record().orElse(null);
    if (record != null && !record.chain().allows(own)) {
      throw notRecorded(own, record);
    }
  }

  static IOException notRecorded(String location, ArchiveRecord record) {
    return new IOException(
        "the archive is at %s, and %s may be a copy; correct --archive. To move the archive, disable it first"
            .formatted(String.join(" or ", record.chain().locations()), location));
  }

  /** Looks for new voters and changed settings, if that is due. Never blocks. */
  void poll(NodeStore store) {
    if (millis.getAsLong() >= surveyDueMillis && surveying.compareAndSet(false, true)) {
      Archiver.threads("locations").newThread(() -> surveyQuietly(store)).start();
    }
  }

  List<String> strayVoters() {
    return strayVoters;
  }

  private void surveyQuietly(NodeStore store) {
    try {
      survey(store.unchecked());
    } catch (IOException | RuntimeException e) {
      LOG.debug("the archive's locations were not recorded", e); // The writer reports the cause.
    } finally {
      surveyDueMillis = millis.getAsLong() + SURVEY_MILLIS;
      surveying.set(false);
    }
  }

  private synchronized void survey(ObjectStore store) throws IOException {
    long term = host.leadingTerm();
    ArchiveRecord record = record().orElse(null);
    if (record == null || term < 0) {
      return;
    }
    List<String> recorded = record.chain().locations();
    if (recorded.isEmpty() && !Tail.require(store, record, 0).belongsTo(record)) {
      return; // The writer halts the cluster.
    }
    List<String> trusted = recorded.isEmpty() ? List.of(own) : recorded;
    Map<NodeName, String> voters = votersLocations();
    NodeName reference =
        Stream.concat(Stream.of(self), voters.keySet().stream())
            .filter(voter -> trusted.contains(voters.get(voter)))
            .findFirst()
            .orElse(null);
    List<String> proven = new ArrayList<>();
    List<String> strays = new ArrayList<>();
    retryMillis.values().removeIf(due -> due <= millis.getAsLong());
    for (Map.Entry<NodeName, String> voter : voters.entrySet()) {
      String location = voter.getValue();
      if (trusted.contains(location)
          || (reference != null && isSame(store, reference, voter.getKey(), location))) {
        proven.add(location);
      } else {
        strays.add(voter.getKey().value());
      }
    }
    strayVoters = List.copyOf(strays);
    if (!recorded.containsAll(proven)
        && !host.log(new ArchiveCommand.RecordLocations(record.id(), term, proven))) {
      throw new IOException("its location is not recorded yet");
    }
  }

  /** Omits the voters that don't respond, or have no location. */
  private Map<NodeName, String> votersLocations() {
    Map<NodeName, CompletableFuture<HistoryStatus>> reports = new TreeMap<>();
    host.voters().forEach(voter -> reports.put(voter, host.historyOf(voter)));
    Map<NodeName, String> locations = new TreeMap<>(Map.of(self, own));
    reports.forEach((voter, report) ->
        Optional.ofNullable(report.join().location())
            .ifPresent(location -> locations.put(voter, location)));
    return locations;
  }

  /** Tests both directions, because a replica follows its source. */
  private boolean isSame(ObjectStore store, NodeName reference, NodeName voter, String location)
      throws IOException {
    if (!retryMillis.containsKey(location)
        && sees(store, voter, reference)
        && sees(store, reference, voter)) {
      return true;
    }
    retryMillis.putIfAbsent(location, millis.getAsLong() + RETRY_MILLIS);
    return false;
  }

  private boolean sees(ObjectStore store, NodeName reader, NodeName writer) throws IOException {
    UUID name = UUID.randomUUID();
    try {
      StoreProbe.Result written = host.probe(writer, name, PROBE_MILLIS_MAX).join();
      return written.error() == null
          && host.probe(reader, name, PROBE_MILLIS_MAX).join().content().equals(written.content());
    } catch (CompletionException _) {
      return false;
    } finally {
      StoreRequirements.delete(store, StoreProbe.keyOf(name));
    }
  }

  /** Returns the record, if the cluster archives and can record locations. */
  private Optional<ArchiveRecord> record() {
    return host.read(view ->
        Optional.ofNullable(ArchiveRecord.of(view))
            .filter(record ->
                record.isEnabled()
                    && view.cluster().featureLevel() >= FeatureLevel.ARCHIVE_LOCATIONS));
  }
}
