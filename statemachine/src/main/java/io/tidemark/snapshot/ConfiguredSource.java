package io.tidemark.snapshot;

import io.tidemark.crypto.MasterKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Reads another source's bytes, with its own work directory, receiver of progress and keys. */
record ConfiguredSource(
    SnapshotSource bytes, Path workDirectory, Progress progress, MasterKeys masterKeys)
    implements SnapshotSource {

  @Override
  public Path file() {
    return bytes.file();
  }

  @Override
  public long sizeBytes() throws IOException {
    return bytes.sizeBytes();
  }

  @Override
  public InputStream open() throws IOException {
    return bytes.open();
  }
}
