package io.tidemark.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Reads another source's bytes, with its own work directory and receiver of progress. */
record ConfiguredSource(SnapshotSource bytes, Path workDirectory, Progress progress)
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
