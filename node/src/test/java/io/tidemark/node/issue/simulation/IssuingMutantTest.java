package io.tidemark.node.issue.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the simulation itself: it must detect each {@link Mutant} of the current sources. */
final class IssuingMutantTest {

  private static final int SEEDS_MAX = 200;

  @ParameterizedTest
  @EnumSource
  void aMutantMatchesTheCurrentSource(Mutant mutant) throws IOException {
    String[] parts = Files.readString(mutant.source).split(Pattern.quote(mutant.found), -1);
    assertEquals(1, parts.length - 1, mutant.found + " in " + mutant.source);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void aMutantBreaksItsInvariant(Mutant mutant, @TempDir Path directory) throws Exception {
    compile(mutant, directory);
    @SuppressWarnings("unchecked") // It is a Breaks, but of another class loader.
    BiPredicate<Long, String> breaks =
        (BiPredicate<Long, String>)
            new MutantLoader(directory)
                .loadClass(Breaks.class.getName())
                .getConstructor()
                .newInstance();
    assertTrue(
        LongStream.range(0, SEEDS_MAX).anyMatch(seed -> breaks.test(seed, mutant.breaks.name())),
        mutant + " does not break " + mutant.breaks);
  }

  private static void compile(Mutant mutant, Path directory) throws IOException {
    Path file = directory.resolve(mutant.source.getFileName());
    Files.writeString(
        file, Files.readString(mutant.source).replace(mutant.found, mutant.replacement));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    String[] arguments = {"-proc:none", "-d", directory.toString(), file.toString()};
    int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments);
    assertEquals(0, status, errors.toString(StandardCharsets.UTF_8));
  }

  /** Returns whether a seed breaks the invariant of a name. */
  public static final class Breaks implements BiPredicate<Long, String> {
    @Override
    public boolean test(Long seed, String invariant) {
      return IssuingSimulation.run(seed, false)
          .violations
          .containsKey(Invariant.valueOf(invariant));
    }
  }

  /** Loads the node's classes and the simulation again, preferring those in a directory. */
  private static final class MutantLoader extends ClassLoader {
    private final Path directory;

    MutantLoader(Path directory) {
      super(IssuingMutantTest.class.getClassLoader());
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
      Path mutated = directory.resolve(file);
      try (InputStream in =
          Files.exists(mutated) ? Files.newInputStream(mutated) : getResourceAsStream(file)) {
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
