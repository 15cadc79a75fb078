/**
 * The files that a replica is rebuilt from, both its own and Ratis'. This package makes them
 * durable and validates them at startup.
 */
@NullMarked
package io.tidemark.replica.disk;

import org.jspecify.annotations.NullMarked;
