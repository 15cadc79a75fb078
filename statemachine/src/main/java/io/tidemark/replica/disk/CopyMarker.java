package io.tidemark.replica.disk;

import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Remembers that this replica was filled from another member's snapshot, and has not agreed with
 * all voters since. It shares any mistake of that member, also after a restart.
 */
public final class CopyMarker {

  private final Path file;

  public CopyMarker(ReplicaDirectory directory) {
    this.file = directory.root().resolve("copied");
  }

  /** Returns whether the marker exists, or can't be ruled out. */
  public boolean isSet() {
    return !Files.notExists(file);
  }

  /** Writes the marker durably. */
  public void set() {
    try {
      DurableFiles.replace(file, new byte[0]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void clear() throws IOException {
    Files.deleteIfExists(file);
  }
}
