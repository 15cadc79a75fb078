/** The access mode, API keys, tokens, token issuers and tenants. */
@NullMarked
package io.tidemark.http.api.access;

import org.jspecify.annotations.NullMarked;
