package io.tidemark.server.command;

import io.tidemark.access.Redaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Redacts credentials from text. Forwards it at the end of each line and on flush. */
public final class RedactingStream extends OutputStream {

  private final OutputStream out;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private volatile boolean hasUnfinishedLine;

  private RedactingStream(OutputStream out) {
    this.out = out;
  }

  /** Wraps a stream such as standard error, which gets usage errors, stack traces and the log. */
  public static PrintStream around(PrintStream stream) {
    RedactingStream redacting = new RedactingStream(stream);
    // Without automatic flushing, which could cut a credential in two.
    return new PrintStream(redacting, false, stream.charset()) {
      // Loading LMDB flushes, and must not wait for the lock of a write to a stalled reader.
      @Override
      public void flush() {
        if (redacting.hasUnfinishedLine) {
          super.flush();
        }
      }
    };
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    int end = offset + length;
    int whole = end;
    while (whole > offset && bytes[whole - 1] != '\n') {
      whole--;
    }
    if (whole > offset) {
      line.write(bytes, offset, whole - offset);
      flush();
    }
    line.write(bytes, whole, end - whole);
    hasUnfinishedLine = line.size() > 0;
  }

  /** Credentials are ASCII, and ISO 8859-1 leaves all other bytes as they are. */
  @Override
  public void flush() throws IOException {
    String text = line.toString(StandardCharsets.ISO_8859_1);
    line.reset();
    hasUnfinishedLine = false;
    out.write(Redaction.apply(text).getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
  }
}
