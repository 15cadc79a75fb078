package io.tidemark.access;

import java.util.Locale;

/** How the cluster treats a request that no grant allows. */
public enum AccessMode {
  /** The request is allowed. */
  OFF,
  /** The request is allowed, but logged and counted. */
  REPORT,
  /** The request is rejected. */
  ENFORCE;

  /** Returns the name used in the API and the CLI. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
