package io.tidemark.store;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native library. The distribution holds it unpacked in {@code native/}, so that
 * loading it needs no directory that is both writable and executable. Programs that depend on
 * RocksDB's own jar, such as tests, unpack it from there.
 */
final class RocksLibrary {

  private static boolean loaded;

  private RocksLibrary() {}

  /**
   * Loads the library from the distribution or {@code java.library.path}, or else from its jar.
   *
   * @param directory where to unpack it from the jar. By default every killed process would leave a
   *     copy in the temporary directory
   */
  static synchronized void load(Path directory) {
    if (loaded) {
      return;
    }
    try {
      Optional<String> unpacked = findUnpacked();
      if (unpacked.isPresent()) {
        RocksDB.loadLibrary(List.of(unpacked.get()));
      } else {
        NativeLibraryLoader.getInstance().loadLibrary(directory.toAbsolutePath().toString());
        RocksDB.loadLibrary();
      }
      loaded = true;
    } catch (IOException | RuntimeException | LinkageError e) {
      throw new StoreFailedException(
          ("RocksDB's native library can't be loaded: %s; use Tidemark's package for %s on %s, and"
                  + " on Linux install the C++ runtime library (libstdc++)")
              .formatted(e, System.getProperty("os.name"), System.getProperty("os.arch")),
          e);
    }
  }

  /** Returns the first directory with the file that {@link RocksDB#loadLibrary(List)} expects. */
  private static Optional<String> findUnpacked() {
    String file = Environment.getJniLibraryFileName("rocksdbjni");
    return Stream.concat(
            NativeDirectory.find().stream(),
            Stream.of(System.getProperty("java.library.path", "").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of))
        .filter(candidate -> Files.isRegularFile(candidate.resolve(file)))
        .map(candidate -> candidate.toAbsolutePath().toString())
        .findFirst();
  }
}
