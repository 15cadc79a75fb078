package io.tidemark.http.forward;

import java.util.HashMap;
import java.util.Map;

/** An amount of which no single holder can take all. Thread-safe. */
final class Budget {
  private final int totalMax;
  private final int shareMax;
  private final Map<Object, Integer> shares = new HashMap<>();
  private int total;

  Budget(int totalMax, int shareMax) {
    this.totalMax = totalMax;
    this.shareMax = shareMax;
  }

  synchronized boolean tryAcquire(Object holder, int amount) {
    if (amount > totalMax - total || amount > shareMax - shares.getOrDefault(holder, 0)) {
      return false;
    }
    add(holder, amount);
    return true;
  }

  synchronized void release(Object holder, int amount) {
    add(holder, -amount);
  }

  private void add(Object holder, int amount) {
    total += amount;
    int share = shares.getOrDefault(holder, 0) + amount;
    if (share == 0) {
      shares.remove(holder);
    } else {
      shares.put(holder, share);
    }
  }
}
