package io.tidemark.replica.disk;

import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The file that holds the durability marker, replaced atomically and fsynced. It is written rarely:
 * at the first entry applied after startup, with each snapshot and configuration, and at a clean
 * shutdown. Thread-safe.
 */
public final class DurabilityMarkerFile {

  private final Path file;
  private @Nullable DurabilityMarker current;

  private DurabilityMarkerFile(Path file, @Nullable DurabilityMarker current) {
    this.file = file;
    this.current = current;
  }

  /**
   * Reads the file, if it exists.
   *
   * @throws IOException if it is unreadable or corrupt
   */
  public static DurabilityMarkerFile open(Path file) throws IOException {
    if (!Files.exists(file)) {
      return new DurabilityMarkerFile(file, null);
    }
    try {
      return new DurabilityMarkerFile(file, DurabilityMarker.decode(Files.readAllBytes(file)));
    } catch (IllegalArgumentException e) {
      throw new IOException("%s is %s".formatted(file, e.getMessage()), e);
    }
  }

  /** Returns the marker last written, or null if there is none. */
  public synchronized @Nullable DurabilityMarker marker() {
    return current;
  }

  public synchronized void begin(DurabilityMarker marker) throws IOException {
    write(marker);
  }

  /** Updates the marker durably. It must already exist. */
  public synchronized void update(UnaryOperator<DurabilityMarker> change) throws IOException {
    DurabilityMarker before = current;
    if (before == null) {
      throw new IllegalStateException("no durability marker in " + file);
    }
    DurabilityMarker after = change.apply(before);
    if (!after.equals(before)) {
      write(after);
    }
  }

  private void write(DurabilityMarker marker) throws IOException {
    DurableFiles.replace(file, marker.encode());
    current = marker;
  }
}
