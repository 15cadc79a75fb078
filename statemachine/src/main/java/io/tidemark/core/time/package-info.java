/** The limit on steps of replicated time, and what works while a step is held. */
@NullMarked
package io.tidemark.core.time;

import org.jspecify.annotations.NullMarked;
