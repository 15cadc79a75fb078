package io.tidemark.jepsen.os;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A wall clock that jumps on demand, using libfaketime. Monotonic time is unaffected.
 *
 * <p>It has no speed, because with one, libfaketime 0.9.10 keeps a JVM's timed waits from ending.
 */
public final class FakeClock {

  /**
   * How long a change can take to reach a process. libfaketime rereads the file when the current
   * second exceeds that of the last read by more than the cache duration, which is one second.
   */
  public static final Duration DELAY_MAX = Duration.ofSeconds(2);

  private final Path file;
  private final Path library;

  /**
   * Creates a clock that starts at the real time.
   *
   * @param file the control file that the node reads
   * @throws IllegalStateException if libfaketime is not installed
   */
  public FakeClock(Path file) {
    this.file = file;
    this.library =
        installed()
            .orElseThrow(
                () -> new IllegalStateException("libfaketime is missing: install faketime"));
    set("+0");
  }

  /** Returns the library to preload. */
  public Path library() {
    return library;
  }

  /** Returns the other environment variables that a process needs to use this clock. */
  public Map<String, String> variables() {
    // NO_FAKE_STAT: an AOT cache checks the dates of files. Without the last one, libfaketime
    // 0.9.10 lets every timed wait of a JVM return at once.
    return Map.of(
        "FAKETIME_TIMESTAMP_FILE", file.toString(),
        "FAKETIME_CACHE_DURATION", "1",
        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        "DONT_FAKE_MONOTONIC", "1",
        "NO_FAKE_STAT", "1",
        "FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  /** Sets the clock's offset from the real time. Takes effect within {@link #DELAY_MAX}. */
  public void ahead(Duration offset) {
    set(String.format(Locale.ROOT, "%+.3f", offset.toMillis() / 1e3));
  }

  private void set(String what) {
    try {
      Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".next"), what + "\n");
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Path> installed() {
    try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
      return folders
          .flatMap(folder ->
              List.of("libfaketimeMT.so.1", "libfaketime.so.1").stream()
                  .map(name -> folder.resolve("faketime").resolve(name)))
          .filter(Files::exists)
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
