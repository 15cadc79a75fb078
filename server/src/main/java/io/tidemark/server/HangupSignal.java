package io.tidemark.server;

import io.tidemark.node.support.certificate.ReloadRequests;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Makes SIGHUP reload the certificates. By default it would stop the JVM. */
final class HangupSignal {

  private static final int SIGHUP = 1;

  private static boolean installed;

  private HangupSignal() {}

  /** Installs the handler, once. Uses no logger, so it can run before logging is configured. */
  static synchronized void install() {
    if (installed) {
      return;
    }
    installed = true;
    try {
      stopIgnoring();
      handle();
    } catch (Throwable e) {
      System.err.println("tidemark: SIGHUP won't reload the certificates: " + e);
    }
  }

  /**
   * The JVM won't handle a signal that is ignored, and both the launcher and nohup ignore this one.
   * Restoring the default action would briefly make it fatal, so a harmless function stands in.
   */
  @SuppressWarnings("restricted") // The descriptor matches signal in the C library.
  private static void stopIgnoring() throws Throwable {
    Linker linker = Linker.nativeLinker();
    MethodHandle signal =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("signal"),
            FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
    var _ =
        (MemorySegment) signal.invokeExact(SIGHUP, linker.defaultLookup().findOrThrow("getpid"));
  }

  /**
   * Uses reflection, because javac's warning about the JDK's only signal API can't be suppressed.
   */
  private static void handle() throws ReflectiveOperationException {
    Class<?> signal = Class.forName("sun.misc.Signal");
    Class<?> handler = Class.forName("sun.misc.SignalHandler");
    MethodHandle request =
        MethodHandles.lookup()
            .bind(ReloadRequests.PROCESS, "request", MethodType.methodType(void.class));
    signal
        .getMethod("handle", signal, handler)
        .invoke(
            null,
            signal.getConstructor(String.class).newInstance("HUP"),
            MethodHandleProxies.asInterfaceInstance(
                handler, MethodHandles.dropArguments(request, 0, signal)));
  }
}
