package io.tidemark.node.service.request;

import io.tidemark.clock.Ticker;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where a request for IDs spends its time, and who its caller turns out to be. A port creates it
 * when the request has to wait, and it travels in the {@link RequestContext}. One thread at a time
 * works on a request.
 */
public final class RequestProgress {
  /** Records nothing. */
  public static final RequestProgress NONE = new RequestProgress(() -> 0);

  /** What a request waits for. */
  public enum Wait {
    /** A thread, a turn on the CPU, or the connection's event loop. */
    QUEUE,
    /** The check of its credential, or a share of the daily quota. */
    ACCESS,
    /** The latest rule of its namespace, or the namespace's creation. */
    LOOKUP,
    /** A new range, window or worker number for this node. */
    RESERVATION,
    /** The leader's next values of a busy counter, or timestamps. */
    LEADER,
    /** The commit of its own command. */
    LOG,
    /** The voter that an issuer has forwarded it to. */
    VOTER
  }

  private final Ticker ticker;
  private final long startNanos;

  /** Null until the first wait is reported. */
  private @Nullable Map<Wait, Long> spentNanos;

  private Wait current = Wait.QUEUE;
  private long sinceNanos;
  private @Nullable Caller identified;

  /** Starts timing a request, which is in a {@linkplain Wait#QUEUE queue} at first. */
  public RequestProgress(Ticker ticker) {
    this.ticker = ticker;
    this.startNanos = ticker.nanos();
    this.sinceNanos = startNanos;
  }

  /** Ends the current wait, and begins the next. Call it before another thread takes over. */
  public void waitFor(Wait next) {
    if (this == NONE) {
      return;
    }
    if (spentNanos == null) {
      spentNanos = new EnumMap<>(Wait.class);
    }
    long now = ticker.nanos();
    spentNanos.merge(current, now - sinceNanos, Long::sum);
    sinceNanos = now;
    current = next;
  }

  /** Records who a {@linkplain Caller#pending() pending} caller is. */
  public void identify(Caller caller) {
    if (this != NONE) {
      identified = caller;
    }
  }

  /** Returns the caller that was identified, or else the one that the request began with. */
  public Caller callerOr(Caller initial) {
    return identified == null ? initial : identified;
  }

  /** Returns the time since the start. */
  public long nanos() {
    return ticker.nanos() - startNanos;
  }

  /** Returns the microseconds of each wait so far; empty if none was reported. */
  public Map<Wait, Long> waitMicros() {
    Map<Wait, Long> micros = new EnumMap<>(Wait.class);
    Map<Wait, Long> spent = spentNanos;
    if (spent != null) {
      waitFor(current);
      spent.forEach((wait, nanos) -> micros.put(wait, nanos / 1_000));
    }
    return micros;
  }
}
