package io.tidemark.tools.ship;

import java.io.IOException;

/** Another shipper writes to the same target and has advanced the cursor. */
public final class RivalException extends IOException {

  private static final long serialVersionUID = 1L;

  /** Creates the exception with a message that names the target. */
  public RivalException(String message) {
    super(message);
  }
}
