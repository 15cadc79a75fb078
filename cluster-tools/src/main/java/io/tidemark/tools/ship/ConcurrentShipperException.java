package io.tidemark.tools.ship;

import java.io.IOException;

/** Another shipper writes to the same target and has advanced the cursor. */
public final class ConcurrentShipperException extends IOException {

  private static final long serialVersionUID = 1L;

  /** Creates the exception with a message that names the target. */
  public ConcurrentShipperException(String message) {
    super(message);
  }
}
