package io.tidemark.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Drops the warnings that Ratis repeats while a peer is down or unreachable, unless the log level
 * is {@code debug} or {@code trace}. The leader reports such a peer itself, once. Any other cause
 * of a failure, such as a refused certificate, is logged. Instantiated by logback.xml.
 */
public final class AbsentPeerFilter extends TurboFilter {

  private static final String LOGGERS = "org.apache.ratis.grpc.";

  /** These name no cause. */
  private static final List<String> CONSEQUENCES =
      List.of(
          ": Follower failed (request=null",
          ": Timed out HEARTBEAT appendEntries",
          "Timed out gracefully shutting down connection");

  private static final String FAILED_APPEND = ": Failed appendEntries";

  private static final List<String> SIGNS_OF_ABSENCE =
      List.of(
          "Connection refused",
          "No route to host",
          "Network is unreachable",
          "connection timed out",
          "Unable to resolve host",
          // The peer is stopping.
          "RST_STREAM closed stream. HTTP/2 error code: CANCEL",
          // This node has dropped the connection to a silent peer.
          "Channel shutdown");

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] parameters,
      @Nullable Throwable thrown) {
    if (format == null
        || !Level.WARN.equals(level)
        || !logger.getName().startsWith(LOGGERS)
        || logger.getLoggerContext().getLogger(Logger.ROOT_LOGGER_NAME).isDebugEnabled()) {
      return FilterReply.NEUTRAL;
    }
    String message = MessageFormatter.basicArrayFormat(format, parameters);
    boolean repeats =
        containsAny(message, CONSEQUENCES)
            || isReturn(message)
            || (message.contains(FAILED_APPEND) && containsAny(message, SIGNS_OF_ABSENCE));
    return repeats ? FilterReply.DENY : FilterReply.NEUTRAL;
  }

  /** The first heartbeat that reaches a peer again finds that it has missed entries. */
  private static boolean isReturn(String message) {
    return message.contains("received INCONSISTENCY reply") && message.contains(":HEARTBEAT");
  }

  private static boolean containsAny(String message, List<String> parts) {
    return parts.stream().anyMatch(message::contains);
  }
}
