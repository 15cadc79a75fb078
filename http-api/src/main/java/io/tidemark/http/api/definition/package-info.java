/** The definitions of tenants, namespaces and token issuers, and the plans of their changes. */
@NullMarked
package io.tidemark.http.api.definition;

import org.jspecify.annotations.NullMarked;
