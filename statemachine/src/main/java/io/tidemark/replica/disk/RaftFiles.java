package io.tidemark.replica.disk;

import io.tidemark.core.value.LogPosition;
import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/**
 * What Ratis has on disk: {@code raft-meta}, {@code raft-meta.conf} and the log's segments in its
 * directory {@code current}.
 */
public final class RaftFiles {

  private static final Pattern SEGMENT_NAME =
      Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");

  private static final String CONFIGURATION = "raft-meta.conf";

  private static final String VOTE = "raft-meta";

  /** The file name prefix of the open segment. */
  private static final String OPEN_SEGMENT = "log_inprogress_";

  /** More than Ratis ever writes as one entry. */
  private static final SizeInBytes ENTRY_BYTES_MAX = SizeInBytes.valueOf("64MB");

  private final RaftStorage storage;
  private final Path current;
  private final DurableFiles.Fsync fsync;

  /** The open segment at the time of the last directory fsync. */
  private @Nullable Path syncedSegment;

  /** The index from which entries were last replaced by another leader's. */
  private volatile long replacedFrom = RaftLog.INVALID_LOG_INDEX;

  public RaftFiles(RaftStorage storage, DurableFiles.Fsync fsync) {
    this.storage = storage;
    this.current = storage.getStorageDir().getCurrentDir().toPath();
    this.fsync = fsync;
  }

  /** Lists the log's segments in order. */
  public List<LogSegment> segments() throws IOException {
    return LogSegment.list(current);
  }

  /** Returns the term that this server last voted in or followed. */
  long term() throws IOException {
    return storage.getMetadataFile().getMetadata().getTerm();
  }

  /** Returns the first index of the log; empty if the log is empty. */
  OptionalLong firstIndex() throws IOException {
    List<LogSegmentPath> segments = LogSegmentPath.getLogSegmentPaths(storage);
    return segments.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(startOf(segments.getFirst().getPath()));
  }

  /** Returns the position of the entry at the index, or null. Reads one log segment. */
  @Nullable LogPosition entryAt(long index) throws IOException {
    LogSegmentPath segment = null;
    for (LogSegmentPath candidate : LogSegmentPath.getLogSegmentPaths(storage)) {
      if (startOf(candidate.getPath()) <= index) {
        segment = candidate;
      }
    }
    return segment == null ? null : find(segment, index);
  }

  /**
   * Returns the stored configuration, or {@link StoredConfiguration#NONE}.
   *
   * @throws IOException if the file can't be read
   */
  public StoredConfiguration configuration() throws IOException {
    return configurationIn(current);
  }

  /** Like {@link #configuration}, for storage that Ratis has not opened. */
  public static StoredConfiguration configurationIn(Path current) throws IOException {
    LogEntryProto entry = readConfiguration(current);
    return entry == null ? StoredConfiguration.NONE : StoredConfiguration.of(entry);
  }

  /**
   * Returns the voters of the stored configuration; of both halves, if it is joint. Ratis stores a
   * configuration just before the replica applies it, so it is committed.
   */
  public static List<String> votersIn(Path current) throws IOException {
    LogEntryProto entry = readConfiguration(current);
    if (entry == null) {
      return List.of();
    }
    RaftConfigurationProto stored = entry.getConfigurationEntry();
    return Stream.concat(stored.getPeersList().stream(), stored.getOldPeersList().stream())
        .map(peer -> peer.getId().toStringUtf8())
        .distinct()
        .toList();
  }

  private static @Nullable LogEntryProto readConfiguration(Path current) throws IOException {
    Path file = current.resolve(CONFIGURATION);
    if (!Files.exists(file)) {
      return null;
    }
    try (InputStream in = Files.newInputStream(file)) {
      LogEntryProto entry = LogEntryProto.parseFrom(in);
      if (!entry.hasConfigurationEntry()) {
        throw new IOException(file + " holds no configuration");
      }
      // Fails where Ratis would, with various unchecked exceptions.
      var _ = LogProtoUtils.toRaftConfiguration(entry);
      return entry;
    } catch (InvalidProtocolBufferException | RuntimeException e) {
      throw new IOException("%s is damaged: %s".formatted(file, e.getMessage()), e);
    }
  }

  /** Replaces the stored configuration durably. Ratis must not be writing it. */
  public void storeConfiguration(LogEntryProto entry) throws IOException {
    DurableFiles.replace(current.resolve(CONFIGURATION), entry.toByteArray());
  }

  /** Replaces the file of the term and vote durably, with one that can be overwritten in place. */
  public void replaceVote(RaftStorageMetadata vote) throws IOException {
    DurableFiles.replace(current.resolve(VOTE), StoredTerm.encode(vote));
  }

  /**
   * Stores the term and vote durably, after {@link #replaceVote}. The write stays within one sector
   * and keeps the file's size, so it is atomic. A rename would take a second fsync, and slow disks
   * would then miss the election timeout.
   */
  public void overwriteVote(RaftStorageMetadata vote) throws IOException {
    Path file = current.resolve(VOTE);
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
      out.write(StoredTerm.encode(vote));
      fsync.fsync(file);
    }
  }

  /** Fsyncs the directory, which makes renames durable. Ratis fsyncs only the files. */
  public void fsyncDirectory() throws IOException {
    fsync.fsync(current);
  }

  /**
   * Fsyncs the directory if a segment was opened or closed since the last call. This runs before
   * every log flush, so it usually only checks that the last open segment still exists: Ratis
   * renames that one before it opens another. The exception is a segment that starts at a
   * truncation point, which may be a new file with the same name.
   */
  public synchronized void fsyncNewSegments() throws IOException {
    Path segment = syncedSegment;
    if (segment == null || startOf(segment) == replacedFrom || !Files.exists(segment)) {
      fsyncDirectory();
      syncedSegment = openSegment();
    }
  }

  /** Notes that the log is about to be truncated from this index. */
  public void replaceFrom(long index) {
    replacedFrom = index;
  }

  private @Nullable Path openSegment() throws IOException {
    for (Path file : DurableFiles.list(current)) {
      if (file.getFileName().toString().startsWith(OPEN_SEGMENT)) {
        return file;
      }
    }
    return null;
  }

  private static @Nullable LogPosition find(LogSegmentPath segment, long index) throws IOException {
    LogPosition[] found = new LogPosition[1];
    // Damage after the entry does not matter here: Ratis rejects it when it opens the log.
    org.apache.ratis.server.raftlog.segmented.LogSegment.readSegmentFile(
        segment.getPath().toFile(),
        segment.getStartEnd(),
        ENTRY_BYTES_MAX,
        CorruptionPolicy.WARN_AND_RETURN,
        null,
        entry -> {
          if (entry.getIndex() == index) {
            found[0] = new LogPosition(entry.getTerm(), entry.getIndex());
          }
        });
    return found[0];
  }

  private static long startOf(Path segment) {
    Matcher matcher = SEGMENT_NAME.matcher(segment.getFileName().toString());
    if (!matcher.matches()) {
      throw new IllegalStateException("unexpected name of a log segment: " + segment);
    }
    return Long.parseLong(matcher.group(1));
  }
}
