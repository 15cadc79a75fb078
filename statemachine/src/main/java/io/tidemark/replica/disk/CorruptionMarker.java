package io.tidemark.replica.disk;

import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Remembers that a running node found corrupt history. A start links the same files without reading
 * them, so a node that is restarted automatically would otherwise serve from them again.
 */
public final class CorruptionMarker {

  private final Path file;

  public CorruptionMarker(ReplicaDirectory directory) {
    this.file = directory.root().resolve("corrupt");
  }

  /** Writes the marker durably. */
  public void set(String detail) throws IOException {
    DurableFiles.replace(file, (detail + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns whether the marker exists, or can't be ruled out. */
  public boolean isSet() {
    return !Files.notExists(file);
  }

  public void clear() throws IOException {
    Files.delete(file);
  }
}
