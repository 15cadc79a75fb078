package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.read.ListAppender;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ratis' warnings about a peer, with the bundled logging configuration. */
final class AbsentPeerFilterTest {

  private static final String APPENDER = "n1@group-7A->n3-GrpcLogAppender";
  private static final String FAILED =
      "n1@group-7A->n3-AppendLogResponseHandler: Failed appendEntries:"
          + " org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException: ";
  private static final String CAUSED_BY = "UNAVAILABLE: io exception\n  Caused by: ";

  private final LoggerContext context = new LoggerContext();
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final Logger ratis = context.getLogger("org.apache.ratis.grpc.server.GrpcLogAppender");
  private final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);

  @BeforeEach
  void configure() throws JoranException {
    context.putProperty("tidemark.log.level", "INFO");
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(Objects.requireNonNull(getClass().getResource("/logback.xml")));
    root.detachAndStopAllAppenders();
    logged.start();
    root.addAppender(logged);
  }

  @AfterEach
  void stop() {
    context.stop();
  }

  @Test
  void theWarningsAboutAStoppedPeerAppearOnlyAtDebugLevel() {
    warnOfAStoppedPeer();
    assertEquals(0, logged.list.size());
    root.setLevel(Level.DEBUG);
    warnOfAStoppedPeer();
    assertEquals(5, logged.list.size());
  }

  @Test
  void otherCausesAreLogged() {
    ratis.warn(FAILED + CAUSED_BY + "javax.net.ssl.SSLHandshakeException: certificate_unknown");
    ratis.warn(FAILED + "PERMISSION_DENIED: this is n2, not n3");
    ratis.warn("{}: Timed out {}appendEntries, errorCount={}, request={}", APPENDER, "", 1, "r");
    assertEquals(3, logged.list.size());
  }

  @Test
  void errorsAndOtherLoggersAreNotFiltered() {
    ratis.error(FAILED + CAUSED_BY + "Connection refused");
    context.getLogger("io.tidemark.Other").warn(FAILED + CAUSED_BY + "Connection refused");
    assertEquals(2, logged.list.size());
  }

  private void warnOfAStoppedPeer() {
    ratis.warn(FAILED + "CANCELLED: RST_STREAM closed stream. HTTP/2 error code: CANCEL");
    ratis.warn(FAILED + CAUSED_BY + "java.net.ConnectException: Connection refused");
    ratis.warn("{}: Follower failed (request=null, errorCount={}); keep nextIndex", APPENDER, 2);
    ratis.warn(
        "{}: Timed out {}appendEntries, errorCount={}, request={}", APPENDER, "HEARTBEAT ", 1, "r");
    ratis.warn("{}: received {} reply, request={}", APPENDER, "INCONSISTENCY", "cid=7:HEARTBEAT");
  }
}
