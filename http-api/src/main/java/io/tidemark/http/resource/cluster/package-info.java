/** The routes for operators: health, members, snapshots, logs and diagnostics. */
@NullMarked
package io.tidemark.http.resource.cluster;

import org.jspecify.annotations.NullMarked;
