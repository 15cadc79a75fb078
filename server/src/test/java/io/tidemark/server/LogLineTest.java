package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The format of a node's log, with the bundled logging configuration. */
final class LogLineTest {

  private final LoggerContext context = new LoggerContext();

  @BeforeEach
  void configure() throws JoranException {
    context.putProperty("tidemark.log.level", "INFO");
    context.putProperty("tidemark.log.appender", "queue");
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(Objects.requireNonNull(LogLineTest.class.getResource("/logback.xml")));
  }

  @AfterEach
  void stop() {
    context.stop();
  }

  private String encoded(
      String appender, String message, @Nullable Throwable thrown, Map<String, String> request) {
    LoggingEvent event =
        new LoggingEvent("", context.getLogger("a.B"), Level.INFO, message, thrown, null);
    event.setThreadName("main");
    event.setMDCPropertyMap(request);
    AsyncAppender queue = (AsyncAppender) context.getLogger("ROOT").getAppender("queue");
    ConsoleAppender<ILoggingEvent> found =
        (ConsoleAppender<ILoggingEvent>) queue.getAppender(appender);
    String line = new String(found.getEncoder().encode(event), StandardCharsets.UTF_8);
    assertEquals(line.length() - 1, line.indexOf('\n'), "one line an event");
    return line;
  }

  private String line(String message, @Nullable Throwable thrown, Map<String, String> request) {
    String line = encoded("stderr", message, thrown, request);
    return line.substring(line.indexOf(" - ") + 3).stripTrailing();
  }

  @Test
  void aLineIncludesTheRequestId() {
    assertEquals("done", line("done", null, Map.of()));
    assertEquals("done request=r-1", line("done", null, Map.of("request_id", "r-1")));
    assertEquals(
        "done request=r-1 traceparent=00-ab",
        line("done", null, Map.of("request_id", "r-1", "traceparent", "00-ab")));
  }

  @Test
  void untrustedTextIsEscapedOntoOneLine() {
    assertEquals("a | b?[31mred?c?d", line("a\n  b\u001B[31mred\u0007c\u202Ed", null, Map.of()));
    String thrown = line("x", new IllegalStateException("bad\u001B[2J"), Map.of("request_id", "r"));
    assertTrue(
        thrown.startsWith("x request=r java.lang.IllegalStateException: bad?[2J | at "), thrown);
  }

  @Test
  void theJsonFormatHasTheSameFields() throws JoranException {
    context.reset();
    context.putProperty("tidemark.log.format", "-json");
    configure();
    String message = "a\n\"b\"\u001B[31m\u009B\u202E\u00e9";
    IllegalStateException thrown = new IllegalStateException("bad");
    String line = encoded("stderr-json", message, thrown, Map.of("request_id", "r-1"));
    assertTrue(line.chars().allMatch(c -> c == '\n' || (c >= ' ' && c <= '~')), line);
    JsonNode json = new JsonMapper().readTree(line);
    assertEquals(message, json.path("formattedMessage").asString());
    assertEquals("r-1", json.path("mdc").path("request_id").asString());
    assertEquals("bad", json.path("throwable").path("message").asString());
    assertEquals("INFO", json.path("level").asString());
  }

  @Test
  void requestsAreLoggedIfEnabled() throws JoranException {
    assertEquals(Level.INFO, context.getLogger("io.tidemark.http.access").getEffectiveLevel());
    context.reset();
    context.putProperty("tidemark.log.requests", "DEBUG");
    configure();
    assertEquals(Level.DEBUG, context.getLogger("io.tidemark.http.access").getEffectiveLevel());
    assertEquals(Level.INFO, context.getLogger("io.tidemark.node").getEffectiveLevel());
  }
}
