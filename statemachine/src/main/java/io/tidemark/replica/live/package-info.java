/**
 * The state of a running replica that applying and snapshots share: its store, its keys, and
 * whether it has halted.
 */
@NullMarked
package io.tidemark.replica.live;

import org.jspecify.annotations.NullMarked;
