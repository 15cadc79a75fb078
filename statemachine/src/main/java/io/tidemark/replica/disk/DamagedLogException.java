package io.tidemark.replica.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when Ratis' files lack something that this node acknowledged. The node must neither vote
 * nor continue with the remaining data.
 */
public final class DamagedLogException extends IOException {

  private static final long serialVersionUID = 1L;

  private final String damage;

  DamagedLogException(Path file, String found) {
    super(
        "%s %s; this replica has lost something it had acknowledged and must not vote: restore the"
                .formatted(file, found)
            + " file as it was, or let the node rejoin with an empty directory");
    this.damage = file + " " + found;
  }

  /** Names the file and what is wrong with it, without the advice for a running cluster. */
  public String damage() {
    return damage;
  }
}
