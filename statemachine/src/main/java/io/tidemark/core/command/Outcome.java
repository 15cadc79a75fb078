package io.tidemark.core.command;

import io.tidemark.core.value.FieldFault;
import java.util.List;

/** What the replicated state decided about a command. Refusals are values: see {@link Rejected}. */
public interface Outcome {

  /**
   * Nothing was changed.
   *
   * @param detail names the thing, the value and the way out
   * @param faults the fields at fault, if any
   */
  record Rejected(RejectionReason reason, String detail, List<FieldFault> faults)
      implements Outcome {

    public Rejected {
      faults = List.copyOf(faults);
    }

    /** A rejection that is not about a field. */
    public static Rejected of(RejectionReason reason, String detail) {
      return new Rejected(reason, detail, List.of());
    }
  }
}
