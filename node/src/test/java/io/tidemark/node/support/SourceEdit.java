package io.tidemark.node.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * A deliberate bug in one of the node's source files. It is compiled from the current source, so
 * the product needs no switch for it.
 *
 * @param type the class, relative to {@code io/tidemark/node}
 * @param found text that occurs exactly once in the source, with any white space
 */
public record SourceEdit(String type, String found, String replacement) {

  /** Returns the edited source, and fails if the edit no longer fits. */
  public String apply() throws IOException {
    String source = Files.readString(Path.of("src/main/java/io/tidemark/node", type + ".java"));
    String pattern = Pattern.quote(found).replace(" ", "\\E\\s*\\Q");
    String[] parts = source.split(pattern, -1);
    assertEquals(1, parts.length - 1, () -> "occurrences of '%s' in %s".formatted(found, type));
    return parts[0] + replacement + parts[1];
  }

  /**
   * Loads the node's classes and tests again, with this edit.
   *
   * @param entry a public class, whose instance is returned
   * @param <T> an interface of the JDK that it implements
   * @param directory receives the edited class
   */
  @SuppressWarnings("unchecked") // The same class, but of another class loader.
  public <T> T load(Class<? extends T> entry, Path directory)
      throws IOException, ReflectiveOperationException {
    Path file = directory.resolve(Path.of(type + ".java").getFileName());
    Files.writeString(file, apply());
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    String[] arguments = {"-proc:none", "-d", directory.toString(), file.toString()};
    int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments);
    assertEquals(0, status, errors.toString(StandardCharsets.UTF_8));
    return (T) new Loader(directory).loadClass(entry.getName()).getConstructor().newInstance();
  }

  private static final class Loader extends ClassLoader {
    private final Path directory;

    Loader(Path directory) {
      super(SourceEdit.class.getClassLoader());
      this.directory = directory;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith("io.tidemark.node.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      String file = name.replace('.', '/') + ".class";
      Path edited = directory.resolve(file);
      try (InputStream in =
          Files.exists(edited) ? Files.newInputStream(edited) : getResourceAsStream(file)) {
        if (in == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
