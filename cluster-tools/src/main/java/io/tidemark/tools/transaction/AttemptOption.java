package io.tidemark.tools.transaction;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that ties a command to one opening of a transaction. */
public final class AttemptOption {

  @Option(
      names = "--attempt",
      paramLabel = "ATTEMPT",
      description =
          "The attempt that 'tx reserve' printed. Required once the transaction has expired"
              + " and been opened again; an earlier attempt is then refused.")
  private @Nullable String attempt;

  /** Returns the attempt; null if none was given. */
  public @Nullable String value() {
    return attempt;
  }
}
