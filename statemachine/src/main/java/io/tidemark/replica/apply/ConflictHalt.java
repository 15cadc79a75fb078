package io.tidemark.replica.apply;

import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.core.archive.ArchiveOutcome;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.command.Reply;
import io.tidemark.core.fault.Fault;
import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.ReplicaDirectory;
import io.tidemark.replica.live.FaultLatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Halts a replica whose state has an {@link ArchiveConflict}. A marker file halts it again at every
 * start, where it would otherwise wait for a quorum that never returns.
 */
public final class ConflictHalt {
  private static final Logger LOG = LoggerFactory.getLogger(ConflictHalt.class);

  /** Time for several heartbeats, which tell the followers that the entry is committed. */
  private static final Duration FOLLOWERS_WAIT = Duration.ofSeconds(1);

  private final Path marker;
  private final FaultLatch faults;

  public ConflictHalt(ReplicaDirectory directory, FaultLatch faults) {
    this.marker = directory.conflictMarker();
    this.faults = faults;
  }

  public void checkMarker() throws IOException {
    if (!Files.notExists(marker)) {
      throw faults.halt(Fault.Cause.FENCED, Files.readString(marker), null);
    }
  }

  /** Checks the replies of an entry, before anyone else sees them. */
  void check(List<Reply> replies) {
    for (Reply reply : replies) {
      if (reply.outcome() instanceof ArchiveOutcome.ArchiveSet set) {
        check(set.archive());
      }
    }
  }

  public void check(ArchiveRecord archive) {
    ArchiveConflict conflict = archive.conflict();
    if (conflict == null) {
      return;
    }
    try {
      DurableFiles.replace(marker, conflict.detail().getBytes(StandardCharsets.UTF_8));
      Thread.sleep(FOLLOWERS_WAIT);
    } catch (IOException e) {
      LOG.warn("can't write {}; after a restart, this node halts once it has a quorum", marker, e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw faults.halt(Fault.Cause.FENCED, conflict.detail(), null);
  }
}
