/**
 * The deterministic state machine. {@link io.tidemark.core.ReplicatedState} applies log entries,
 * and dispatches their commands to the subpackages, one per subject. The core uses only the JDK and
 * the packages for access, periods, templates and layouts. It reads no clock, time zone, random
 * source, environment, file or network, so every replica makes the same decisions.
 */
@NullMarked
package io.tidemark.core;

import org.jspecify.annotations.NullMarked;
