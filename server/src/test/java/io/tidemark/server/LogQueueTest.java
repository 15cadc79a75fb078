package io.tidemark.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.read.ListAppender;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("Replaces System.err")
final class LogQueueTest {

  private static final int PATIENCE_MILLIS = 60_000;

  private final LoggerContext context = new LoggerContext();
  private final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
  private final PrintStream error = System.err;

  @BeforeEach
  void configure() throws JoranException {
    context.setMDCAdapter(new LogbackMDCAdapter());
    context.putProperty("tidemark.log.appender", "queue");
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(
        Objects.requireNonNull(LogQueueTest.class.getResource("/logback.xml")));
  }

  private AsyncAppender queue() {
    return (AsyncAppender) root.getAppender("queue");
  }

  @AfterEach
  void restore() {
    System.setErr(error);
    context.stop();
  }

  @Test
  void queuedLinesAreWrittenBeforeExit() {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
    for (int i = 0; i < 1_000; i++) {
      root.error("line {}", i);
    }
    queue().setMaxFlushTime(PATIENCE_MILLIS);
    queue().stop();
    String lines = written.toString(StandardCharsets.UTF_8);
    assertEquals(1_000, lines.lines().count());
    assertTrue(lines.stripTrailing().endsWith("line 999"), lines);
  }

  @Test
  void messagesOfJavaUtilLoggingReachTheSameLog() {
    Logger library = (Logger) LoggerFactory.getLogger("a.library");
    ListAppender<ILoggingEvent> events = new ListAppender<>();
    events.start();
    library.addAppender(events);
    library.setAdditive(false);
    LogQueue.use();
    System.clearProperty("tidemark.log.appender");

    java.util.logging.Logger.getLogger("a.library").warning("Stream Error");

    assertEquals("Stream Error", events.list.getFirst().getFormattedMessage());
  }

  @Test
  void loggingDoesNotBlockOnAStalledReader() {
    CountDownLatch read = new CountDownLatch(1);
    System.setErr(
        new PrintStream(
            new OutputStream() {
              @Override
              public void write(int b) {
                boolean interrupted = false;
                while (read.getCount() > 0) {
                  try {
                    read.await();
                  } catch (InterruptedException e) {
                    interrupted = true; // A write to a pipe ignores interrupts too.
                  }
                }
                if (interrupted) {
                  Thread.currentThread().interrupt();
                }
              }
            },
            true,
            StandardCharsets.UTF_8));
    for (int i = 0; i < 20_000; i++) {
      root.error("line {}", i);
    }
    queue().stop();
    assertEquals(1, read.getCount(), "nothing was read");
    read.countDown();
    await().until(() -> queue().getNumberOfElementsInQueue() == 0);
  }
}
