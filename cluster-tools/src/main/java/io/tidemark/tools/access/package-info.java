/** Commands for API keys, tokens, tenants and the access mode. */
@NullMarked
package io.tidemark.tools.access;

import org.jspecify.annotations.NullMarked;
