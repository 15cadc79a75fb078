/** The creation, deletion and daily quota of tenants. */
@NullMarked
package io.tidemark.core.tenant;

import org.jspecify.annotations.NullMarked;
