/** Faults and their scheduling. */
@NullMarked
package io.tidemark.jepsen.nemesis;

import org.jspecify.annotations.NullMarked;
