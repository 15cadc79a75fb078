package io.tidemark.core.fault;

import org.jspecify.annotations.Nullable;

/**
 * The reason why this node must halt immediately. A fault concerns the node itself, unlike the
 * rejection of a request.
 *
 * @param detail says what is wrong and how to fix it
 * @param thrown the exception that was caught, if any
 */
public record Fault(Cause cause, String detail, @Nullable Throwable thrown) {

  /** The kind of fault, with the process's exit code. */
  public enum Cause {
    /** The Raft log is damaged, or can't be written because the disk is full or failing. */
    LOG_FAILED(70),
    /** The stored state is inconsistent, or an entry can't be decoded. */
    STATE_BROKEN(71),
    /** A snapshot is missing, incomplete or from another cluster. */
    SNAPSHOT_BROKEN(72),
    /** The live store failed. */
    STORE_FAILED(73),
    /** Another process runs under this node's name. */
    SUPERSEDED(74),
    /** The Raft server closed itself, for example after the loss of its files. */
    RAFT_CLOSED(75),
    /** The node was removed from the cluster. */
    REMOVED(76),
    /** The node lacks the master key that its data is encrypted with. */
    KEY_MISSING(77),
    /** A restore has fenced the cluster, or its archive holds another history. */
    FENCED(78),
    /** The feature level is too low for this version, and an earlier one still runs. */
    LEVEL_TOO_LOW(6),
    /** This node's disk or memory went back in time, or a disk that elected its leader did. */
    OLDER_DISK(6),
    /** Anything that should not be possible. */
    UNEXPECTED(79);

    private final int exitCode;

    Cause(int exitCode) {
      this.exitCode = exitCode;
    }

    /** Returns the process's exit code. */
    public int exitCode() {
      return exitCode;
    }
  }
}
