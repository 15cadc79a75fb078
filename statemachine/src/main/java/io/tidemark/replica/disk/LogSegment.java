package io.tidemark.replica.disk;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/** A file of the Raft log and the range in its name; {@code end} is -1 if it is open. */
public record LogSegment(Path file, long start, long end) {
  private static final Pattern FINISHED = Pattern.compile("log_(\\d{1,18})-(\\d{1,18})");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d{1,18})");

  /** Lists the segments in Ratis' directory {@code current}, in log order. */
  public static List<LogSegment> list(Path current) throws IOException {
    List<LogSegment> segments = new ArrayList<>();
    for (Path file : DurableFiles.list(current)) {
      String name = file.getFileName().toString();
      Matcher finished = FINISHED.matcher(name);
      Matcher open = OPEN.matcher(name);
      if (finished.matches()) {
        segments.add(
            new LogSegment(
                file, Long.parseLong(finished.group(1)), Long.parseLong(finished.group(2))));
      } else if (open.matches()) {
        segments.add(new LogSegment(file, Long.parseLong(open.group(1)), -1));
      }
    }
    segments.sort(Comparator.comparingLong(LogSegment::start).thenComparing(LogSegment::isOpen));
    return segments;
  }

  public boolean isOpen() {
    return end == -1;
  }

  /**
   * Visits the entries up to the first one that is damaged or still being written. It bypasses
   * Ratis' cache, which a long read would churn.
   *
   * @throws NoSuchFileException if Ratis has closed or deleted the segment since it was listed
   */
  public void forEach(Consumer<LogEntryProto> visitor) throws IOException {
    LogSegmentFile.read(file, start, 0, visitor);
  }

  /** Returns the key of an entry's commands; null if they are in clear, or if it has none. */
  public static @Nullable WrappedKey keyOf(LogEntryProto entry) {
    return EncryptedEntry.keyOf(
        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
  }
}
