/** Makes the voters of a cluster equal to a list, one change at a time. */
@NullMarked
package io.tidemark.tools.cluster.reconcile;

import org.jspecify.annotations.NullMarked;
