/**
 * One member's copy of the replicated state. {@link io.tidemark.replica.Replica} wires the
 * subpackages, and rebuilds the state from snapshot and log at every startup. The other classes
 * work on a replica as a whole: they back it up, restore it, scrub it or change its key.
 *
 * <p>{@code ratis} drives this package, which uses {@code apply}, {@code snapshot}, {@code live},
 * {@code transfer} and {@code disk}. Each of those uses only the ones after it.
 */
@NullMarked
package io.tidemark.replica;

import org.jspecify.annotations.NullMarked;
