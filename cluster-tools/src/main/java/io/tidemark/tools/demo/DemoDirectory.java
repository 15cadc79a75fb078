package io.tidemark.tools.demo;

import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The directory for the demo nodes' files.
 *
 * @param temporary whether it is deleted on close
 */
public record DemoDirectory(Path path, boolean temporary) implements AutoCloseable {

  /** Opens the given directory, creating it if necessary, or a temporary one if none is given. */
  public static DemoDirectory open(@Nullable Path given) throws IOException {
    if (given == null) {
      return new DemoDirectory(Files.createTempDirectory("tidemark-demo-"), true);
    }
    return new DemoDirectory(
        PrivateFiles.createDirectory(given).toAbsolutePath().normalize(), false);
  }

  @Override
  public void close() throws IOException {
    if (temporary) {
      try {
        DurableFiles.deleteTree(path);
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
  }
}
