package io.tidemark.store;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the distribution's {@code native/}, which holds the stores' libraries unpacked. */
final class NativeDirectory {

  private NativeDirectory() {}

  /**
   * Returns the directory in the home that the launcher names, or else the one beside the {@code
   * lib/} of this class's jar. It doesn't exist outside a distribution.
   */
  static Optional<Path> find() {
    return Optional.ofNullable(System.getProperty("tidemark.home"))
        .map(home -> Path.of(home, "native"))
        .or(() -> jar().map(Path::getParent).map(lib -> lib.resolveSibling("native")));
  }

  private static Optional<Path> jar() {
    try {
      return Optional.of(
              NativeDirectory.class.getProtectionDomain().getCodeSource().getLocation().toURI())
          .filter(location -> "file".equals(location.getScheme()))
          .map(Path::of);
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }
}
