package io.tidemark.http.api.namespace;

import io.tidemark.node.namespace.mark.PatternResumes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of resuming by pattern.
 *
 * @param matching the pattern, with its tenant
 * @param dryRun whether nothing was changed
 * @param gaplessCount how many matching gapless sequences were on hold
 * @param gapless the first 100 of them
 */
public record ResumedMatching(
    String matching, boolean dryRun, int gaplessCount, List<HeldSequence> gapless) {

  /**
   * A gapless sequence that was on hold.
   *
   * @param name {@code NAME} in the default tenant, or {@code TENANT/NAME}
   * @param held whether it stays on hold
   * @param skipped how many values each of its lines skips
   * @param nextId that of its newest line; null if it stays on hold, or has a line per series
   */
  public record HeldSequence(String name, boolean held, String skipped, @Nullable String nextId) {

    public static HeldSequence of(PatternResumes.Sequence sequence) {
      return new HeldSequence(
          sequence.name(), sequence.held(), Long.toString(sequence.skipped()), sequence.nextId());
    }
  }
}
