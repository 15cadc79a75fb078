package io.tidemark.server;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * The umask of a server. Ratis and LMDB create their files with the default mode and have no
 * setting for it, and the container image has no shell that could set a umask.
 */
public final class Umask {

  private static final int GROUP_AND_OTHERS = 0b000_111_111;
  private static final int ALL = 0b111_111_111;

  private Umask() {}

  /**
   * Makes everything that this process creates from now on private to its user.
   *
   * @return the previous umask
   */
  public static int restrict() {
    return set(GROUP_AND_OTHERS);
  }

  /** Sets the umask and returns the previous one, or {@code mask} if it can't be set. */
  @SuppressWarnings("restricted") // The descriptor matches umask in the C library.
  public static int set(int mask) {
    try {
      Linker linker = Linker.nativeLinker();
      MethodHandle umask =
          linker.downcallHandle(
              linker.defaultLookup().findOrThrow("umask"),
              FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
      return (int) umask.invokeExact(mask) & ALL; // The C type has 16 bits on macOS.
    } catch (Throwable e) {
      // The private directories around these files still protect them.
      System.err.println("tidemark server: can't set the umask, so set it to 077 yourself: " + e);
      return mask;
    }
  }
}
