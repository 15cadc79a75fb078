package io.tidemark.client;

import java.time.Duration;

@FunctionalInterface
public interface CallListener {
  void ended(String a, Duration b, Throwable c);
}
