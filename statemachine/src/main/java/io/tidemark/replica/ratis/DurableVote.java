package io.tidemark.replica.ratis;

import io.tidemark.core.fault.Fault;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.live.FaultLatch;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Stores this member's term and vote for Ratis, which waits for that before it grants or requests a
 * vote (Raft, figure 2). Thread-safe.
 *
 * <ol>
 *   <li>They are durable when {@link #persist} returns. Ratis renames the file into place, but
 *       doesn't fsync the directory.
 *   <li>The term never decreases, and a vote is never erased within its term. Ratis' election
 *       thread writes without the server's lock, so its write can arrive after a newer one.
 * </ol>
 */
final class DurableVote implements RaftStorageMetadataFile {

  private final RaftFiles files;
  private final FaultLatch faults;

  /** Written under the lock of {@code this}. */
  private volatile RaftStorageMetadata durable;

  private DurableVote(RaftStorageMetadata durable, RaftFiles files, FaultLatch faults) {
    this.durable = durable;
    this.files = files;
    this.faults = faults;
  }

  /** Takes the place of the storage's own metadata file. Ratis has no hook for this. */
  @SuppressWarnings("unchecked") // Ratis reads the reference only as the interface.
  static DurableVote install(RaftStorage storage, RaftFiles files, FaultLatch faults)
      throws IOException {
    RaftStorageMetadata found = storage.getMetadataFile().getMetadata();
    files.replaceVote(found); // A killed process may have left it in the page cache only.
    DurableVote vote = new DurableVote(found, files, faults);
    Object file = RatisInternals.read(RatisInternals.STORAGE_META_FILE, storage);
    Object reference = RatisInternals.read(RatisInternals.META_FILE_REFERENCE, file);
    ((AtomicReference<RaftStorageMetadataFile>) reference).set(vote);
    if (!vote.equals(storage.getMetadataFile())) {
      throw new LinkageError("this version of Ratis doesn't let its metadata file be replaced");
    }
    return vote;
  }

  @Override
  public RaftStorageMetadata getMetadata() {
    return durable;
  }

  @Override
  public synchronized void persist(RaftStorageMetadata next) throws IOException {
    if (isSuperseded(next)) {
      return;
    }
    try {
      files.overwriteVote(next);
      durable = next;
    } catch (ClosedByInterruptException e) {
      throw e; // The server is closing; the disk is fine.
    } catch (IOException e) {
      faults.halt(Fault.Cause.LOG_FAILED, "the vote was not stored: " + e.getMessage(), e);
      throw e;
    }
  }

  private boolean isSuperseded(RaftStorageMetadata next) {
    RaftStorageMetadata last = durable;
    if (next.getTerm() > last.getTerm()) {
      return false;
    }
    return next.getTerm() < last.getTerm()
        || next.equals(last)
        || next.getVotedFor().toString().isEmpty();
  }

  /**
   * Waits for a write in progress, and halts the node if it is about to lead a term in which it
   * didn't run. Ratis doesn't recheck the term between counting the votes and becoming leader.
   */
  synchronized void confirmLeader(RaftPeerId self, RaftPeerId leader) {
    if (leader.equals(self) && !self.equals(durable.getVotedFor())) {
      throw faults.halt(
          Fault.Cause.UNEXPECTED,
          "this member was about to lead with the votes of an earlier term; start the node again",
          null);
    }
  }
}
