package io.tidemark.jepsen.os;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Builds the C libraries that nodes preload. Their sources are resources of this package. */
public final class PreloadedLibrary {

  private PreloadedLibrary() {}

  /**
   * Compiles {@code NAME.c}.
   *
   * @param library the file {@code NAME.so} to create
   * @throws IllegalStateException if the compiler fails or warns
   */
  public static void compile(Path library) throws IOException {
    String name = library.getFileName().toString().replace(".so", ".c");
    Path source = library.resolveSibling(name);
    try (InputStream in = PreloadedLibrary.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " is not in the program");
      }
      Files.copy(in, source, StandardCopyOption.REPLACE_EXISTING);
    }
    Shell.run(
        "cc",
        "-Wall",
        "-Wextra",
        "-Werror",
        "-shared",
        "-fPIC",
        "-O2",
        "-o",
        library.toString(),
        source.toString(),
        "-ldl");
  }
}
