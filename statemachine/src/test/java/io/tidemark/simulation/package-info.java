/**
 * A deterministic simulation of a whole cluster on the pure core. It has one scheduler and virtual
 * time, and all randomness comes from one seed. See {@code docs/internals/simulation.md}.
 */
@NullMarked
package io.tidemark.simulation;

import org.jspecify.annotations.NullMarked;
