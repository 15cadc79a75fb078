package io.tidemark.core.command;

import io.tidemark.core.value.FieldFault;
import java.util.List;

/**
 * The result of a command. A rejection is a value too: see {@link Rejected}.
 *
 * <p>Each subject of the core declares its outcomes in a sealed subinterface.
 */
public interface Outcome {

  /** Returns as how many idempotency records it counts when it is stored for a retry. */
  default int idempotencyRecords() {
    return 1;
  }

  /**
   * The command changed nothing.
   *
   * @param detail says what is wrong and how to fix it
   * @param faults the invalid fields, if any
   */
  record Rejected(RejectionReason reason, String detail, List<FieldFault> faults)
      implements Outcome {

    public Rejected {
      faults = List.copyOf(faults);
    }

    /** Creates a rejection without field errors. */
    public static Rejected of(RejectionReason reason, String detail) {
      return new Rejected(reason, detail, List.of());
    }
  }
}
