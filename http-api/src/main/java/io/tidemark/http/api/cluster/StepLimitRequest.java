package io.tidemark.http.api.cluster;

import io.tidemark.core.time.TimeCommand.SetStepLimit;
import io.tidemark.http.json.DurationString;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import io.tidemark.node.service.request.DurationText;

/**
 * The request that changes the step limit of replicated time.
 *
 * @param stepLimit the largest step that needs no confirmation, from 10m to 36500d; or "default"
 *     for 1h when clocks jump, and 60d after an outage
 */
public record StepLimitRequest(@DurationString(or = StepLimitRequest.DEFAULT) String stepLimit)
    implements Validated {

  static final String DEFAULT = "default";

  @Override
  public void validate(FieldErrors errors) {
    if (!stepLimit.isEmpty() && !stepLimit.equals(DEFAULT) && !toCommand().isValid()) {
      errors.addError("step_limit", "must be " + SetStepLimit.RANGE);
    }
  }

  /** Converts the request. */
  public SetStepLimit toCommand() {
    return stepLimit.equals(DEFAULT)
        ? SetStepLimit.DEFAULT
        : new SetStepLimit(DurationText.parse(stepLimit).orElse(0));
  }
}
