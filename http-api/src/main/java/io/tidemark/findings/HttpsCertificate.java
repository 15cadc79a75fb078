package io.tidemark.findings;

import java.time.Instant;
import java.util.Optional;

/** The certificate that this node presents to new HTTPS connections. */
@FunctionalInterface
public interface HttpsCertificate {

  /** Returns when it expires; empty if the node doesn't serve HTTPS. */
  Optional<Instant> end();
}
