package io.tidemark.server;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.tidemark.server.command.RedactingStream;
import java.io.PrintStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps a stalled reader of standard output from delaying the JVM's exit. A node logs to standard
 * error, but the JVM writes to standard output when it aborts or runs out of heap. Even the thread
 * that enforces {@code -XX:ErrorLogTimeout} does so before it ends the process.
 *
 * <p>Only the JVM's own writes give up. Those of Java code still wait, so a slow reader loses
 * neither log lines nor a command's output.
 */
public final class StandardOutput {
  private static final String PATH = "/proc/self/fd/1";
  private static final int DESCRIPTOR = 1;
  private static final int ERROR_DESCRIPTOR = 2;

  /**
   * Standard error may be the same socket, so a busy reader gets some time. But the JVM writes
   * dozens of times before it begins the file of its report.
   */
  private static final long SEND_MICROS_MAX = 100_000;

  // Linux' constants, which are the same on x86-64 and arm64.
  private static final int S_IFMT = 0xf000;
  private static final int S_IFIFO = 0x1000;
  private static final int S_IFSOCK = 0xc000;
  private static final int O_WRONLY = 1;
  private static final int O_NONBLOCK = 0x800;
  private static final int SOL_SOCKET = 1;
  private static final int SO_SNDTIMEO = 21;

  private StandardOutput() {}

  /**
   * Makes the JVM's writes to a full pipe or socket fail instead of waiting. Works only on Linux.
   */
  public static void limitWaits() {
    try (Arena arena = Arena.ofConfined()) {
      int type = (int) Files.getAttribute(Path.of(PATH), "unix:mode") & S_IFMT;
      if (type == S_IFIFO) {
        System.setOut(retrying(DESCRIPTOR, System.out));
        reopenWithoutBlocking(arena);
      } else if (type == S_IFSOCK) {
        System.setOut(retrying(DESCRIPTOR, System.out));
        System.setErr(RedactingStream.around(retrying(ERROR_DESCRIPTOR, System.err)));
        setSendTimeout(arena);
      }
    } catch (Throwable _) {
      // The node works without this, and standard output stays as it was.
    }
  }

  private static PrintStream retrying(int descriptor, PrintStream replaced) {
    return new PrintStream(new RetryingOutput(descriptor), false, replaced.charset());
  }

  /**
   * Setting the flag on the inherited descriptor would also set it for standard error, and for
   * other processes that share the pipe. Another user's pipe can't be opened.
   */
  private static void reopenWithoutBlocking(Arena arena) throws Throwable {
    MemorySegment path = arena.allocateFrom(PATH);
    int reopened =
        (int) function("open", ADDRESS, JAVA_INT).invokeExact(path, O_WRONLY | O_NONBLOCK);
    if (reopened >= 0) {
      var _ = (int) function("dup2", JAVA_INT, JAVA_INT).invokeExact(reopened, DESCRIPTOR);
      var _ = (int) function("close", JAVA_INT).invokeExact(reopened);
    }
  }

  /**
   * A socket, such as that of systemd's journal, can't be reopened. So the timeout also applies to
   * standard error, and to any process that shares the socket.
   */
  private static void setSendTimeout(Arena arena) throws Throwable {
    MemorySegment timeval = arena.allocateFrom(JAVA_LONG, 0, SEND_MICROS_MAX);
    var _ =
        (int)
            function("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT)
                .invokeExact(
                    DESCRIPTOR, SOL_SOCKET, SO_SNDTIMEO, timeval, (int) timeval.byteSize());
  }

  @SuppressWarnings("restricted") // The descriptors match the functions in the C library.
  private static MethodHandle function(String name, MemoryLayout... parameters) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
  }
}
