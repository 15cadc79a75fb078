/** Client workloads and their checkers. */
@NullMarked
package io.tidemark.jepsen.workload;

import org.jspecify.annotations.NullMarked;
