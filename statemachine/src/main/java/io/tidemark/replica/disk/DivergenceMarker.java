package io.tidemark.replica.disk;

import io.tidemark.core.fault.FaultHandler;
import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers that this replica's history differs from the majority's. Its files are consistent with
 * each other, so no check at a start could find that, and a restarted node would serve until the
 * next comparison.
 */
public final class DivergenceMarker {

  private static final Logger LOG = LoggerFactory.getLogger(DivergenceMarker.class);

  private final Path file;

  public DivergenceMarker(ReplicaDirectory directory) {
    this.file = directory.root().resolve("diverged");
  }

  /** Returns a handler that writes the marker durably, and then halts. */
  public FaultHandler before(FaultHandler handler) {
    return fault -> {
      try {
        DurableFiles.replace(file, fault.detail().getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        LOG.error("can't write {}; do not start this node on this data directory", file, e);
      }
      handler.halt(fault);
    };
  }

  /** Throws if the marker exists. */
  public void requireAbsent() throws IOException {
    if (!Files.notExists(file)) {
      throw new IOException("%s says: %s".formatted(file, Files.readString(file)));
    }
  }
}
