package io.tidemark.tools.server;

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

  private Umask() {}

  /** Makes everything that this process creates from now on private to its user. */
  @SuppressWarnings("restricted") // The C library's own declaration of umask.
  public static void restrict() {
    try {
      Linker linker = Linker.nativeLinker();
      MethodHandle umask =
          linker.downcallHandle(
              linker.defaultLookup().findOrThrow("umask"),
              FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));
      umask.invokeExact(GROUP_AND_OTHERS);
    } catch (Throwable e) {
      // The private directories around these files still protect them.
      System.err.println("tidemark server: can't set the umask, so set it to 077 yourself: " + e);
    }
  }
}
