/** The ordered record of requests, responses and faults, in Jepsen's format. */
@NullMarked
package io.tidemark.jepsen.history;

import org.jspecify.annotations.NullMarked;
