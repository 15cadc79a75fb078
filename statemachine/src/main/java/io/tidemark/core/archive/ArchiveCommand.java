package io.tidemark.core.archive;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import java.util.List;

/** Commands for the archive. Repeating one changes nothing. */
public sealed interface ArchiveCommand extends Command {
  @Override
  default int featureLevel() {
    return FeatureLevel.ARCHIVE;
  }

  /**
   * Starts to archive in {@code async}. An enabled archive keeps its id and mode.
   *
   * @param archiveId the former id to continue a disabled archive, or a new one for an empty
   *     location
   */
  record Enable(String archiveId) implements ArchiveCommand {}

  /**
   * Changes the mode, or disables the archive. Entering {@code sync} takes effect at once. Any
   * other change is pending until {@link FinishChange}, and the mode in effect cancels it.
   *
   * @param force whether the change takes effect at once, although the archive may never learn of
   *     it
   */
  record SetMode(ArchiveMode mode, boolean force) implements ArchiveCommand {}

  /**
   * Puts a pending change into effect.
   *
   * @param index the entry that announced the change, which must be archived
   */
  record FinishChange(long index) implements ArchiveCommand {}

  /**
   * Registers a leader's token before its first put. The leader repeats it to record its progress.
   *
   * @param term the leader's term; the command is rejected in any other
   * @param tailToken the token of the archive's last segment; 0 for a fence or an empty archive
   * @param tailNumber the highest number in the archive; 0 if it is empty
   */
  record Claim(String archiveId, long token, long term, long tailToken, long tailNumber)
      implements ArchiveCommand {}

  /**
   * Halts every node for good.
   *
   * @param term the leader's term. The command is rejected in any other, because a deposed leader
   *     may mistake its successor's segments for another history
   */
  record Halt(long term, ArchiveConflict conflict) implements ArchiveCommand {}

  /**
   * Records addresses that lead to the archive.
   *
   * @param term the leader's term; the command is rejected in any other
   */
  record RecordLocations(String archiveId, long term, List<String> locations)
      implements ArchiveCommand {
    public RecordLocations {
      locations = List.copyOf(locations);
    }

    @Override
    public int featureLevel() {
      return FeatureLevel.ARCHIVE_LOCATIONS;
    }
  }
}
