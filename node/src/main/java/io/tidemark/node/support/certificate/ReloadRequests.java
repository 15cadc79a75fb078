package io.tidemark.node.support.certificate;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** An operator's requests to read the certificate files again. Thread-safe. */
public final class ReloadRequests {

  /** The requests that this process receives as signals. */
  public static final ReloadRequests PROCESS = new ReloadRequests();

  private final AtomicLong count = new AtomicLong();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /** Requests a reload, without waiting for it. */
  public void request() {
    count.incrementAndGet();
    listeners.forEach(Runnable::run);
  }

  /** Returns the number of requests so far. */
  public long count() {
    return count.get();
  }

  /** Adds a listener for later requests. It must not block. */
  public void addListener(Runnable listener) {
    listeners.add(listener);
  }

  public void removeListener(Runnable listener) {
    listeners.remove(listener);
  }
}
