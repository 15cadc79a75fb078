package io.tidemark.tools.client;

import picocli.CommandLine.Option;

/** Asks for a dry run in the query. */
public final class DryRunOption {

  @Option(names = "--dry-run", description = "Show the result, and change nothing.")
  private boolean dryRun;

  /** Returns a path, which may have a query, with this option. */
  public String addTo(String path) {
    return dryRun ? path + (path.contains("?") ? "&" : "?") + "dry_run=true" : path;
  }
}
