package io.tidemark.http;

import io.tidemark.core.value.LogPosition;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.SnapshotSummary;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicInteger;

/** A backup of more zeros than fit into a socket's buffers. */
final class LargeBackup implements LogicalBackup {

  static final long BYTES = 64 << 20;

  final AtomicInteger closes = new AtomicInteger();
  volatile boolean failsHalfway;

  @Override
  public String clusterId() {
    return "4d0c1f5e";
  }

  @Override
  public LogPosition applied() {
    return new LogPosition(1, 9);
  }

  @Override
  public long sizeBytes() {
    return BYTES;
  }

  @Override
  public long temporaryBytes() {
    return 0;
  }

  @Override
  public SnapshotSummary writeTo(OutputStream out) throws IOException {
    byte[] zeros = new byte[1 << 16];
    for (long written = 0; written < BYTES; written += zeros.length) {
      if (failsHalfway && written >= BYTES / 2) {
        throw new IOException("the disk failed");
      }
      out.write(zeros);
    }
    return new SnapshotSummary(clusterId(), 0, applied(), 0, BYTES, "");
  }

  @Override
  public void close() {
    closes.incrementAndGet();
  }
}
