package io.tidemark.jepsen.os;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** Makes the file I/O of a process slow or hang, by controlling the preloaded {@code stalls.c}. */
public final class DiskStalls {
  /** The file name of the compiled library. */
  public static final String LIBRARY = "stalls.so";

  /** A delay that lasts until {@link #heal}. */
  public static final Duration HANG = Duration.ofMillis(Integer.MAX_VALUE);

  // The layout of struct control.
  private static final int CALLS_OFFSET = 0;
  private static final int STRUCK_OFFSET = 1;
  private static final int DELAY_OFFSET = 4;
  private static final int CONTROL_BYTES = 8 + 4_096;

  /** A kind of system call. */
  public enum Call {
    FSYNC(1),
    WRITE(2),
    READ(4);

    private final int bit;

    Call(int bit) {
      this.bit = bit;
    }
  }

  private final Path control;

  /** Creates a control file, without a fault. The library must be in the same directory. */
  public DiskStalls(Path control) {
    this.control = control;
    write(0, new byte[CONTROL_BYTES]);
  }

  /** Returns the library to preload. */
  public Path library() {
    return control.resolveSibling(LIBRARY);
  }

  /** Returns the other environment variables that the process needs. */
  public Map<String, String> variables() {
    return Map.of("STALLS_FILE", control.toString());
  }

  /**
   * Delays each of these calls until {@link #heal}.
   *
   * @param paths an extended shell pattern for absolute paths, in which {@code *} matches slashes
   */
  public void delay(Set<Call> calls, String paths, Duration delay) {
    ByteBuffer settings = ByteBuffer.allocate(CONTROL_BYTES).order(ByteOrder.nativeOrder());
    settings.position(DELAY_OFFSET).putInt(Math.toIntExact(delay.toMillis()));
    write(0, settings.put(paths.getBytes(StandardCharsets.UTF_8)).array());
    // Written last, so that the library never reads partial settings.
    write(CALLS_OFFSET, (byte) calls.stream().mapToInt(call -> call.bit).sum());
  }

  /** Returns whether the latest fault has delayed a call. */
  public boolean hasStruck() {
    try {
      return Files.readAllBytes(control)[STRUCK_OFFSET] != 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the fault, and releases the calls that wait. */
  public void heal() {
    write(CALLS_OFFSET, (byte) 0);
  }

  /** Writes in place, because the process has mapped the file. */
  private void write(int offset, byte... bytes) {
    try (RandomAccessFile file = new RandomAccessFile(control.toFile(), "rw")) {
      file.seek(offset);
      file.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
