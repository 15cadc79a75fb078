/** {@code tidemark ship}: streams events to a directory, PostgreSQL or Kafka. */
@NullMarked
package io.tidemark.tools.ship;

import org.jspecify.annotations.NullMarked;
