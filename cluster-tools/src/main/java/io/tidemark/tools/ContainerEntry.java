package io.tidemark.tools;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The main class of the container image. The image has no shell to pass {@code TIDEMARK_JAVA_OPTS}
 * to a server's JVM, so if that variable is set, this process execs a new JVM with those options
 * and keeps its process id. Otherwise it runs {@link Tidemark} directly.
 *
 * <p>A server uses the master key of the Compose files if it exists. A variable that named the file
 * would stop a node whose container was replaced before that key was generated.
 */
public final class ContainerEntry {

  private static final Path MASTER_KEY = Path.of("/run/tidemark-master/master.key");

  private ContainerEntry() {}

  /** Runs the {@code tidemark} command. */
  public static void main(String[] given) {
    String[] args =
        withMasterKey(List.of(given), System.getenv(), MASTER_KEY).toArray(String[]::new);
    String options = System.getenv().getOrDefault("TIDEMARK_JAVA_OPTS", "").strip();
    String role = args.length > 0 ? args[0] : "";
    // The image's entry point has a voter's options, so an issuer always starts over with its own.
    if (role.equals("issuer") || (role.equals("server") && !options.isEmpty())) {
      exec(
          command(
              Path.of(System.getProperty("java.home")),
              Path.of(System.getProperty("java.class.path")),
              options.isEmpty() ? List.of() : List.of(options.split("\\s+")),
              List.of(args)));
    }
    Tidemark.main(args);
  }

  /** Adds the key file to a server's arguments, unless it is absent or a key source is named. */
  static List<String> withMasterKey(List<String> args, Map<String, String> variables, Path file) {
    if (args.isEmpty()
        || !args.getFirst().equals("server")
        || Files.notExists(file)
        || variables.containsKey("TIDEMARK_ENCRYPTION_KEY_FILE")
        || variables.containsKey("TIDEMARK_ENCRYPTION_KEY_COMMAND")
        || args.stream().anyMatch(word -> word.startsWith("--encryption-key-"))) {
      return args;
    }
    List<String> words = new ArrayList<>(args);
    words.addAll(1, List.of("--encryption-key-file", file.toString()));
    return words;
  }

  /**
   * Returns the image's server command line with extra JVM options, which override the defaults.
   */
  static List<String> command(Path java, Path jar, List<String> options, List<String> args) {
    List<String> words = new ArrayList<>();
    words.add(java.resolve("bin/java").toString());
    words.add("@" + jar.resolveSibling("conf/" + args.getFirst()));
    if (options.stream().anyMatch(option -> option.matches("-XX:\\+Use\\w*GC"))) {
      words.add("-XX:-UseSerialGC"); // The JVM rejects two collectors.
    }
    words.addAll(options);
    words.addAll(List.of("-cp", jar.toString(), Tidemark.class.getName()));
    words.addAll(args);
    return words;
  }

  /** Replaces this process with exec(3). Never returns normally. */
  @SuppressWarnings("restricted") // The descriptor matches execv in the C library.
  private static void exec(List<String> words) {
    Linker linker = Linker.nativeLinker();
    MethodHandle execv =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("execv"),
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS));
    try (Arena arena = Arena.ofConfined()) {
      // The last pointer stays null and terminates the array.
      MemorySegment pointers = arena.allocate(ValueLayout.ADDRESS, words.size() + 1L);
      for (int i = 0; i < words.size(); i++) {
        pointers.setAtIndex(ValueLayout.ADDRESS, i, arena.allocateFrom(words.get(i)));
      }
      int result = (int) execv.invokeExact(pointers.getAtIndex(ValueLayout.ADDRESS, 0), pointers);
      throw new IllegalStateException("exec returned " + result);
    } catch (Throwable e) {
      throw new IllegalStateException(
          "can't start %s with the options in TIDEMARK_JAVA_OPTS".formatted(words.getFirst()), e);
    }
  }
}
