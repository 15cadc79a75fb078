/** The routes for API keys, tokens, tenants and the access mode. */
@NullMarked
package io.tidemark.http.resource.access;

import org.jspecify.annotations.NullMarked;
