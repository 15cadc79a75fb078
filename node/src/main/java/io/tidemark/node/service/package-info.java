/**
 * What members and issuer nodes both offer to their protocols: issuing IDs, admitting callers and
 * forwarding requests.
 */
@NullMarked
package io.tidemark.node.service;

import org.jspecify.annotations.NullMarked;
