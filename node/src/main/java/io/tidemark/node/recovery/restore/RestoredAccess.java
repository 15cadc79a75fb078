package io.tidemark.node.recovery.restore;

import io.tidemark.access.AccessMode;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.snapshot.SnapshotContent;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The access mode with which a restored cluster will serve.
 *
 * @param inBackup the mode of the backup
 * @param hadKeys whether the cluster of the backup ever had a root key
 * @param rootKeyFile the node's root key file, if it exists
 */
public record RestoredAccess(AccessMode inBackup, boolean hadKeys, @Nullable Path rootKeyFile) {

  public static RestoredAccess of(SnapshotContent backup, NodeConfig config) {
    AccessRecord access = backup.access();
    return new RestoredAccess(
        access == null ? AccessMode.OFF : access.mode(),
        access != null,
        config.start().existingRootKeyFile());
  }

  public AccessMode mode() {
    return rootKeyFile == null ? inBackup : AccessMode.ENFORCE;
  }

  /** Returns the mode and its reason, in one line. */
  public String describe() {
    if (inBackup == AccessMode.ENFORCE) {
      return "enforce, as in the backup";
    }
    if (rootKeyFile != null && hadKeys) {
      return "enforce, because %s exists; the backup has %s. That file's key is not added, because it may have been revoked; if you have no valid root key, run 'tidemark access reset'"
          .formatted(rootKeyFile, inBackup.word());
    }
    return rootKeyFile == null
        ? "%s, as in the backup: access control lets everybody in, unless the nodes first start with root_key_file"
            .formatted(inBackup.word())
        : "enforce, with the root key in %s; the backup has %s"
            .formatted(rootKeyFile, inBackup.word());
  }
}
