package io.tidemark.core.archive;

import io.tidemark.core.command.Outcome;

/** The outcomes of {@link ArchiveCommand}s. */
public sealed interface ArchiveOutcome extends Outcome {

  /**
   * The setting after a command.
   *
   * @param index the command's log entry
   */
  record ArchiveSet(ArchiveRecord archive, long index) implements ArchiveOutcome {}
}
