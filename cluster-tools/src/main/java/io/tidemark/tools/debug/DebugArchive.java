package io.tidemark.tools.debug;

import io.tidemark.files.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes a tar.gz archive whose entries share one top-level directory. */
final class DebugArchive implements AutoCloseable {
  private static final String ROOT = "tidemark-debug/";
  private static final int MODE = 0100600;

  private final TarArchiveOutputStream tar;
  private final Instant now;

  private DebugArchive(TarArchiveOutputStream tar, Instant now) {
    this.tar = tar;
    this.now = now;
  }

  /**
   * Creates the archive.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  static DebugArchive create(Path file, InstantSource clock) throws IOException {
    return new DebugArchive(
        new TarArchiveOutputStream(
            new GZIPOutputStream(new BufferedOutputStream(PrivateFiles.newOutputStream(file))),
            StandardCharsets.UTF_8.name()),
        clock.instant());
  }

  void add(String name, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    TarArchiveEntry entry = new TarArchiveEntry(ROOT + name);
    entry.setSize(bytes.length);
    entry.setMode(MODE);
    entry.setLastModifiedTime(FileTime.from(now));
    tar.putArchiveEntry(entry);
    tar.write(bytes);
    tar.closeArchiveEntry();
  }

  @Override
  public void close() throws IOException {
    tar.close();
  }
}
