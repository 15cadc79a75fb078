/**
 * The register of documents: reading it, importing into it, resuming a held namespace, and
 * retention.
 */
@NullMarked
package io.tidemark.core.register;

import org.jspecify.annotations.NullMarked;
