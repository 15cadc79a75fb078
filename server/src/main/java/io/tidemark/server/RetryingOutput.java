package io.tidemark.server;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes to a descriptor whose writes fail while its reader is behind, and waits for that reader.
 * {@code FileOutputStream} would lose the bytes, and an interrupt would close a channel's
 * descriptor. Works only on Linux.
 */
final class RetryingOutput extends OutputStream {
  private static final int EINTR = 4;
  private static final int EAGAIN = 11;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final int descriptor;
  private final MethodHandle write;

  @SuppressWarnings("restricted") // The descriptor matches the function in the C library.
  RetryingOutput(int descriptor) {
    Linker linker = Linker.nativeLinker();
    this.descriptor = descriptor;
    this.write =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("write"),
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG),
            Linker.Option.captureCallState("errno"));
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
      MemorySegment rest =
          arena.allocateFrom(JAVA_BYTE, MemorySegment.ofArray(bytes), JAVA_BYTE, offset, length);
      while (rest.byteSize() > 0) {
        long written = writeOnce(rest, errno);
        int error = errno.get(JAVA_INT, 0);
        if (written >= 0) {
          rest = rest.asSlice(written);
        } else if (error == EAGAIN || error == EINTR) {
          LockSupport.parkNanos(PAUSE_NANOS);
        } else {
          throw new IOException("descriptor %d failed with errno %d".formatted(descriptor, error));
        }
      }
    }
  }

  private long writeOnce(MemorySegment bytes, MemorySegment errno) throws IOException {
    try {
      return (long) write.invokeExact(errno, descriptor, bytes, bytes.byteSize());
    } catch (Throwable e) {
      throw new IOException(e);
    }
  }
}
