package io.tidemark.store;

import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.util.Environment;

/** Tells lmdbjava where the native libraries are, unless the user has done that. */
final class LmdbLibrary {

  /** The system property that names a native library to use instead of the bundled one. */
  static final String PROPERTY = "lmdbjava.native.lib";

  private static final String UNPACK_PROPERTY = "lmdbjava.extract.dir";
  private static final String JFFI_PROPERTY = "jffi.boot.library.path";

  private LmdbLibrary() {}

  /**
   * Selects the distribution's unpacked library, so that the data directory may be mounted noexec.
   *
   * @param directory where to unpack it if there is no distribution; it is deleted with the store.
   *     By default every killed process would leave a copy in the temporary directory
   */
  static void locate(Path directory) {
    locateJffi();
    if (System.getProperty(PROPERTY) != null || System.getProperty(UNPACK_PROPERTY) != null) {
      return;
    }
    Path unpacked = NativeDirectory.find().map(found -> found.resolve(fileName())).orElse(null);
    if (unpacked != null && Files.isRegularFile(unpacked)) {
      System.setProperty(PROPERTY, unpacked.toAbsolutePath().toString());
    } else {
      System.setProperty(UNPACK_PROPERTY, directory.toAbsolutePath().toString());
    }
  }

  /**
   * lmdbjava calls LMDB through jffi, which would unpack itself into the temporary directory. That
   * may be mounted noexec. jffi chooses the subdirectory for its platform.
   */
  private static void locateJffi() {
    if (System.getProperty(JFFI_PROPERTY) == null) {
      NativeDirectory.find()
          .map(found -> found.resolve("jffi"))
          .filter(Files::isDirectory)
          .ifPresent(jffi -> System.setProperty(JFFI_PROPERTY, jffi.toAbsolutePath().toString()));
    }
  }

  private static String fileName() {
    String machine = System.getProperty("os.arch").replace("amd64", "x86_64");
    if (Environment.isMac()) {
      return "liblmdb-" + machine + "-macos-none.so";
    }
    return "liblmdb-" + machine + (Environment.isMuslLibc() ? "-linux-musl.so" : "-linux-gnu.so");
  }
}
