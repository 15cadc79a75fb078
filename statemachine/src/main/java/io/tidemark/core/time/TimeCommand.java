package io.tidemark.core.time;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import java.time.Duration;

/** An operator's commands for replicated time. */
public sealed interface TimeCommand extends Command {

  @Override
  default int featureLevel() {
    return FeatureLevel.TIME_STEP_LIMIT;
  }

  /** Changes how far replicated time may advance in one step. */
  record SetStepLimit(long millis) implements TimeCommand {

    public static final Duration MIN = Duration.ofMinutes(10);
    public static final Duration MAX = Duration.ofDays(36_500);

    /** Removes an operator's limit, from {@link FeatureLevel#CLOCK_LEADS} on. */
    public static final SetStepLimit DEFAULT = new SetStepLimit(0);

    /** Describes the valid limits. */
    public static final String RANGE = "from %dm to %dd".formatted(MIN.toMinutes(), MAX.toDays());

    public boolean isValid() {
      return millis >= MIN.toMillis() && millis <= MAX.toMillis();
    }
  }

  /**
   * Takes the held step, if there is one.
   *
   * @param confirmedMillis the time that the operator confirmed. The clocks must still be near it,
   *     so a delayed command can't accept another jump
   */
  record AcceptStep(long confirmedMillis) implements TimeCommand {

    public static final Duration TOLERANCE = Duration.ofMinutes(10);
  }
}
