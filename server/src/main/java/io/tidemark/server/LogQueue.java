package io.tidemark.server;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * A queue between the node's logging and standard error. The reader, such as a terminal or a
 * container runtime, may stall, and that must block neither the Raft log nor a halt.
 */
final class LogQueue {

  /** The appender's name in logback.xml. */
  private static final String NAME = "queue";

  private static final String PROPERTY = "tidemark.log.appender";

  private LogQueue() {}

  /** Routes this process's logging through the queue. Call before anything is logged. */
  static void use() {
    System.setProperty(PROPERTY, NAME);
    // gRPC uses java.util.logging, which would write to standard error from its event loop.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }

  /** Waits briefly for the queue to drain. Later log messages are dropped. */
  static void end() {
    if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
      Appender<ILoggingEvent> queue = root.getAppender(NAME);
      if (queue != null) {
        queue.stop();
      }
    }
  }
}
