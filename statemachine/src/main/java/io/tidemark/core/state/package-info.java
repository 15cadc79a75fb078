/**
 * The tables of the replicated state, and the transition through which a log entry changes them.
 */
@NullMarked
package io.tidemark.core.state;

import org.jspecify.annotations.NullMarked;
