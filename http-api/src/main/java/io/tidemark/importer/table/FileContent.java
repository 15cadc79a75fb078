package io.tidemark.importer.table;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The bytes of a file, which can be read more than once. */
public sealed interface FileContent {

  InputStream open() throws IOException;

  long size() throws IOException;

  /** Returns the first bytes. */
  default byte[] start(int lengthMax) throws IOException {
    try (InputStream in = open()) {
      return in.readNBytes(lengthMax);
    }
  }

  /** A regular file. */
  record OnDisk(Path path) implements FileContent {
    @Override
    public InputStream open() throws IOException {
      return Files.newInputStream(path);
    }

    @Override
    public long size() throws IOException {
      return Files.size(path);
    }
  }

  /** An upload, or what was read from a pipe. */
  @SuppressWarnings("ArrayRecordComponent") // Too large to copy, and never compared.
  record InMemory(byte[] bytes) implements FileContent {
    @Override
    public InputStream open() {
      return new ByteArrayInputStream(bytes);
    }

    @Override
    public long size() {
      return bytes.length;
    }
  }
}
