/** Rate limits and daily quotas of API keys and tenants. */
@NullMarked
package io.tidemark.node.access.quota;

import org.jspecify.annotations.NullMarked;
