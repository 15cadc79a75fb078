/** API keys, token issuers, tenant records and the access mode. */
@NullMarked
package io.tidemark.core.access;

import org.jspecify.annotations.NullMarked;
