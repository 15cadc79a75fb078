/**
 * The list of definitions, and what the dry runs of tenants, namespaces and token issuers share.
 */
@NullMarked
package io.tidemark.http.resource.definition;

import org.jspecify.annotations.NullMarked;
