package io.tidemark.node.cluster.exchange;

import io.tidemark.clock.Ticker;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.LoggerFactory;

/**
 * Logs a peer's host name that does not resolve, at most once a minute. gRPC would print a stack
 * trace for each new channel, and the roll call opens five a second. The name of a stopped
 * container does not resolve. Thread-safe.
 */
final class FailedLookups implements Filter {

  /** Kept here, because a logger without a reference is collected together with its filter. */
  static final Logger GRPC =
      Logger.getLogger("org.apache.ratis.thirdparty.io.grpc.internal.ManagedChannelImpl");

  private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Map<String, Long> loggedNanos = new ConcurrentHashMap<>();
  private final Consumer<String> log;
  private final Ticker ticker;

  FailedLookups(Consumer<String> log, Ticker ticker) {
    this.log = log;
    this.ticker = ticker;
  }

  /** Applies to all channels, including Ratis' own. */
  static void install() {
    GRPC.setFilter(
        new FailedLookups(LoggerFactory.getLogger(FailedLookups.class)::warn, System::nanoTime));
  }

  @Override
  public boolean isLoggable(LogRecord record) {
    Object[] parameters = record.getParameters();
    if (!String.valueOf(record.getMessage()).contains("Failed to resolve name")
        || parameters == null
        || parameters.length != 2
        || !(parameters[1] instanceof Status status)) {
      return true;
    }
    String message = "a peer can't be reached: " + status.getDescription();
    long now = ticker.nanos();
    loggedNanos.values().removeIf(last -> now - last >= REPEAT_NANOS);
    if (loggedNanos.putIfAbsent(message, now) == null) {
      log.accept(message);
    }
    return false;
  }
}
