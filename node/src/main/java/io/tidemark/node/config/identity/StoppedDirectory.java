package io.tidemark.node.config.identity;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A member's data directory, opened only for reading. Its node can't start until it is closed. */
public final class StoppedDirectory implements Closeable {
  private final Path root;
  private final Identity identity;
  private final @Nullable DirectoryLock lock;

  private StoppedDirectory(Path root, Identity identity, @Nullable DirectoryLock lock) {
    this.root = root;
    this.identity = identity;
    this.lock = lock;
  }

  /**
   * Opens a directory, which may be read-only.
   *
   * @throws StartRefusedException if its node is running
   * @throws IOException if it is unreadable, or has never been a member's
   */
  public static StoppedDirectory open(Path root) throws IOException, StartRefusedException {
    if (!Files.isDirectory(root) || !Files.isReadable(root)) {
      throw new IOException(root + " is not a directory that this user can read");
    }
    Identity identity =
        new IdentityFile(root)
            .read()
            .orElseThrow(() ->
                new IOException(root + " is not a node's data directory: it has no identity file"));
    if (identity.phase() != Identity.Phase.FORMED) {
      throw new IOException(
          "the node of %s has never run as a member; use another node's directory".formatted(root));
    }
    return new StoppedDirectory(root, identity, DirectoryLock.share(root));
  }

  public Identity identity() {
    return identity;
  }

  public Path raft() {
    return NodeFile.RAFT.in(root);
  }

  public Path replica() {
    return DataDirectory.replicaIn(root);
  }

  public Path peerProgress() {
    return NodeFile.PEER_PROGRESS.in(root);
  }

  @Override
  public void close() throws IOException {
    if (lock != null) {
      lock.close();
    }
  }
}
