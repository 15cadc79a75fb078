package io.tidemark.core;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds all commands or outcomes. Their root interfaces span packages, so they are not sealed. */
public final class Subtypes {

  private Subtypes() {}

  /** Returns the records in the core that implement an interface, directly or not. */
  public static Set<Class<?>> recordsOf(Class<?> root) {
    Set<Class<?>> records = new HashSet<>();
    try {
      Path classes = Path.of(root.getProtectionDomain().getCodeSource().getLocation().toURI());
      try (Stream<Path> files = Files.walk(classes.resolve("io/tidemark/core"))) {
        for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
          String name =
              classes
                  .relativize(file)
                  .toString()
                  .replaceFirst("\\.class$", "")
                  .replaceAll("[/\\\\]", ".");
          Class<?> type = Class.forName(name, false, root.getClassLoader());
          if (type.isRecord() && root.isAssignableFrom(type)) {
            records.add(type);
          }
        }
      }
    } catch (IOException | URISyntaxException | ClassNotFoundException e) {
      throw new IllegalStateException("can't list the classes of the core", e);
    }
    return records;
  }
}
