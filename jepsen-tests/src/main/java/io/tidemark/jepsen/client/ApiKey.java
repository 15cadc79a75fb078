package io.tidemark.jepsen.client;

/** The API key that a run's clients present once the cluster requires one. */
public final class ApiKey {
  private volatile String text = "";

  /** Returns the key; empty while none is needed. */
  public String text() {
    return text;
  }

  /** Presents this key with all later requests. */
  public void set(String key) {
    text = key;
  }
}
