package io.tidemark.store;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Loads RocksDB's native library. */
final class RocksLibrary {

  private static boolean loaded;

  private RocksLibrary() {}

  /**
   * Loads the library from {@code java.library.path}, or else unpacks it from its jar.
   *
   * @param directory where to unpack it. By default every killed process would leave a copy in the
   *     temporary directory, which may also be read-only
   */
  static synchronized void load(Path directory) {
    if (loaded) {
      return;
    }
    try {
      NativeLibraryLoader.getInstance().loadLibrary(directory.toAbsolutePath().toString());
      RocksDB.loadLibrary();
      loaded = true;
    } catch (IOException | RuntimeException | LinkageError e) {
      throw new StoreFailedException(
          "RocksDB's native library can't be loaded: %s; it is unpacked into %s unless it is on java.library.path"
              .formatted(e, directory),
          e);
    }
  }
}
