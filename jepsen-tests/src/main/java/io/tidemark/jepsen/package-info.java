/** Fault-injection tests that check on real clusters that no ID is issued twice. */
@NullMarked
package io.tidemark.jepsen;

import org.jspecify.annotations.NullMarked;
