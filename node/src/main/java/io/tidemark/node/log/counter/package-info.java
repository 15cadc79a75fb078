/**
 * Ordered counters in the leader's memory: the requests for them, and what the leader does with a
 * request once a majority has confirmed its term.
 */
@NullMarked
package io.tidemark.node.log.counter;

import org.jspecify.annotations.NullMarked;
