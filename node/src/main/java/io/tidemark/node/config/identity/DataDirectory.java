package io.tidemark.node.config.identity;

import io.tidemark.core.value.NodeName;
import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The locked data directory of a node, which contains all of its persistent state.
 *
 * <ol>
 *   <li>At most one process has it open.
 *   <li>It belongs to the node and cluster in its identity file, unless its data is {@linkplain
 *       #setAside set aside}.
 *   <li>A directory with member data but no identity file is never treated as empty.
 *   <li>A refused open changes nothing on disk.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class DataDirectory implements AutoCloseable {

  private final Path root;
  private final IdentityFile file;
  private final DirectoryLock lock;
  private volatile @Nullable Identity identity;
  private boolean claimed;

  private DataDirectory(Path root, DirectoryLock lock, @Nullable Identity identity) {
    this.root = root;
    this.file = new IdentityFile(root);
    this.lock = lock;
    this.identity = identity;
  }

  /**
   * Opens a node's directory, creating it if necessary.
   *
   * @throws StartRefusedException if it is in use, belongs to another node, is damaged, or can't be
   *     read or written
   */
  public static DataDirectory open(Path root, NodeName node) throws StartRefusedException {
    Path absolute = root.toAbsolutePath().normalize();
    try {
      readIdentity(absolute, node);
      PrivateFiles.createDirectory(absolute);
      return openLocked(absolute, node, DirectoryLock.acquire(absolute));
    } catch (IOException e) {
      throw unusable(absolute, e);
    }
  }

  /**
   * Locks a directory that is to be restored, creating it if necessary. The caller must check that
   * it has no node's files.
   *
   * @throws StartRefusedException if it is in use, or can't be written
   */
  public static DataDirectory openForRestore(Path root) throws StartRefusedException {
    Path absolute = root.toAbsolutePath().normalize();
    try {
      PrivateFiles.createDirectory(absolute);
      return new DataDirectory(absolute, DirectoryLock.acquire(absolute), null);
    } catch (IOException e) {
      throw unusable(absolute, e);
    }
  }

  private static StartRefusedException unusable(Path root, IOException e) {
    return new StartRefusedException(
        Kind.FAILED, "data directory %s can't be used: %s".formatted(root, reason(e)), e);
  }

  public Path root() {
    return root;
  }

  /** Returns Ratis' storage directory. */
  public Path raft() {
    return NodeFile.RAFT.in(root);
  }

  /** Returns what {@link #replica} would return, without opening the data directory. */
  public static Path replicaIn(Path root) {
    return NodeFile.REPLICA.in(root);
  }

  /** Returns the directory for the replica's snapshots and live store. */
  public Path replica() {
    return NodeFile.REPLICA.in(root);
  }

  /** Returns the file with the progress that this node has observed for its peers. */
  public Path peerProgress() {
    return NodeFile.PEER_PROGRESS.in(root);
  }

  /** Returns the file with former addresses of members and any move in progress. */
  public Path addresses() {
    return NodeFile.ADDRESSES.in(root);
  }

  /**
   * Returns the recorded identity, or empty if there is none yet. Does not block during a write.
   */
  public Optional<Identity> identity() {
    return Optional.ofNullable(identity);
  }

  /**
   * Writes this process's id to the lock file and makes the directory private. Nothing is written
   * before this call, which is made once the start is no longer expected to be refused.
   */
  public synchronized void claim() throws IOException {
    if (!claimed) {
      lock.writePid();
      DirectoryPermissions.tighten(root);
      claimed = true;
    }
  }

  /** Records the identity; durable when the method returns. */
  public synchronized void record(Identity next) throws IOException {
    claim();
    file.write(next);
    identity = next;
  }

  /**
   * Updates the existing identity; durable when the method returns.
   *
   * @param change may return its argument, in which case nothing is written
   * @return the identity that is now recorded
   */
  public synchronized Identity update(UnaryOperator<Identity> change) throws IOException {
    Identity before = Objects.requireNonNull(identity, "no identity to change");
    Identity after = change.apply(before);
    if (!after.equals(before)) {
      record(after);
    }
    return after;
  }

  /**
   * Moves all member data into a subdirectory, in place of any earlier one, so that this directory
   * counts as empty. Atomic, even if the process crashes.
   *
   * @return the subdirectory
   */
  public synchronized Path setAside() throws IOException {
    claim();
    deleteSetAside();
    PrivateFiles.createDirectory(NodeFile.SETTING_ASIDE.in(root));
    DurableFiles.fsyncDirectory(root);
    finishSettingAside(root);
    identity = null;
    return NodeFile.SET_ASIDE.in(root);
  }

  /** Returns the cluster of the data that was set aside, if any. */
  public synchronized Optional<String> formerClusterId() throws IOException {
    return new IdentityFile(NodeFile.SET_ASIDE.in(root)).read().map(Identity::clusterId);
  }

  /** Returns the file that names a cluster that has called this founder as its member. */
  public Path otherCluster() {
    return NodeFile.OTHER_CLUSTER.in(root);
  }

  /** Returns the cluster in {@link #otherCluster}, if that file exists. */
  public synchronized Optional<String> otherClusterId() throws IOException {
    return new ChecksummedFile(otherCluster()).read().map(String::strip);
  }

  /** Writes {@link #otherCluster}; durable when the method returns. */
  public synchronized void recordOtherCluster(String clusterId) throws IOException {
    claim();
    new ChecksummedFile(otherCluster()).write(clusterId + "\n");
  }

  /** Deletes {@link #otherCluster}, if it exists; durable when the method returns. */
  public synchronized void forgetOtherCluster() throws IOException {
    if (Files.deleteIfExists(otherCluster())) {
      DurableFiles.fsyncDirectory(root);
    }
  }

  /** Deletes the data that was set aside, if any. */
  public synchronized void deleteSetAside() throws IOException {
    if (Files.exists(NodeFile.SET_ASIDE.in(root))) {
      DurableFiles.deleteTree(NodeFile.SET_ASIDE.in(root));
    }
  }

  /** The identity goes last, so that the directory never has data without one. */
  private static void finishSettingAside(Path root) throws IOException {
    Path target = NodeFile.SETTING_ASIDE.in(root);
    if (!Files.isDirectory(target)) {
      return;
    }
    for (NodeFile file :
        List.of(
            NodeFile.RAFT,
            NodeFile.REPLICA,
            NodeFile.PEER_PROGRESS,
            NodeFile.DISK_HISTORY,
            NodeFile.ADDRESSES,
            NodeFile.IDENTITY)) {
      if (Files.exists(file.in(root))) {
        Files.move(file.in(root), file.in(target), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.fsyncDirectory(target);
        DurableFiles.fsyncDirectory(root);
      }
    }
    Files.move(target, NodeFile.SET_ASIDE.in(root), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.fsyncDirectory(root);
  }

  /** Releases the lock. */
  @Override
  public void close() throws IOException {
    lock.close();
  }

  /** Reads the identity again, now that the lock prevents changes. */
  private static DataDirectory openLocked(Path root, NodeName node, DirectoryLock lock)
      throws StartRefusedException, IOException {
    boolean opened = false;
    try {
      finishSettingAside(root);
      Identity identity = readIdentity(root, node).orElse(null);
      opened = true;
      return new DataDirectory(root, lock, identity);
    } finally {
      if (!opened) {
        lock.close();
      }
    }
  }

  private static Optional<Identity> readIdentity(Path root, NodeName node)
      throws StartRefusedException {
    Optional<Identity> found;
    try {
      found = new IdentityFile(root).read();
    } catch (IOException e) {
      throw new StartRefusedException(
          Kind.FAILED,
          "%s; restore the file from a copy, or empty the directory and re-add the node as a new peer"
              .formatted(reason(e)),
          e);
    }
    if (found.isEmpty()) {
      requireNothing(root);
    } else if (!found.get().node().equals(node)) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "data directory %s belongs to node %s, this node is %s; give it a directory of its own, or start it under that name"
              .formatted(root, found.get().node(), node));
    }
    return found;
  }

  private static void requireNothing(Path root) throws StartRefusedException {
    for (NodeFile file : List.of(NodeFile.RAFT, NodeFile.REPLICA, NodeFile.PEER_PROGRESS)) {
      if (Files.exists(file.in(root))) {
        throw new StartRefusedException(
            Kind.CONFLICT,
            "data directory %s has '%s' but no identity file; if a restore failed here, repeat it; otherwise restore the file from a copy, or empty the directory and re-add the node as a new peer"
                .formatted(root, file.in(root).getFileName()));
      }
    }
  }

  private static String reason(IOException e) {
    return e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.toString();
  }
}
