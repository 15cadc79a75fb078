/** The cluster, its members, and the health and diagnostics of one node. */
@NullMarked
package io.tidemark.http.api.cluster;

import org.jspecify.annotations.NullMarked;
