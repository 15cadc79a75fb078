package io.tidemark.http.resource.cluster;

import java.util.Map;

/** Provides troubleshooting information about the process. None of it contains secrets. */
public interface Diagnostics {

  /**
   * Returns the effective settings by their names in the configuration file, with secrets redacted.
   */
  Map<String, String> configuration();

  /** Returns a size-limited dump of all platform threads. */
  String threads();

  /** Returns a size-limited tail of the log, oldest line first. */
  String log();
}
