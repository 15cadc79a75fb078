/** History checkers. Each is a fold over the operations and has no access to a running cluster. */
@NullMarked
package io.tidemark.jepsen.checker;

import org.jspecify.annotations.NullMarked;
