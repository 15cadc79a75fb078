/** Ships events to Kafka. Loaded together with the Kafka library, which no other package sees. */
@NullMarked
package io.tidemark.tools.ship.kafka;

import org.jspecify.annotations.NullMarked;
