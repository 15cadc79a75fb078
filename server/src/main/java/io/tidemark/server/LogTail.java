package io.tidemark.server;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import io.tidemark.access.Redaction;

/** Keeps the most recent log output in memory. Instantiated by logback.xml. */
public final class LogTail extends OutputStreamAppender<ILoggingEvent> {

  /** About 5,000 lines. */
  static final int BYTES_MAX = 1 << 20;

  private final RingOutput ring = new RingOutput(BYTES_MAX);

  @Override
  public void start() {
    setOutputStream(ring);
    super.start();
  }

  /** Returns the retained lines, oldest first, with credentials redacted. */
  String text() {
    return Redaction.apply(ring.text());
  }
}
