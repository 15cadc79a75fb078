/** {@code tidemark snapshot}: backup, restore and node snapshots. */
@NullMarked
package io.tidemark.tools.snapshot;

import org.jspecify.annotations.NullMarked;
