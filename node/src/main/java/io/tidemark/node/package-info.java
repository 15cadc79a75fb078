/**
 * A running cluster member. {@link io.tidemark.node.Node} manages its life cycle, and {@link
 * io.tidemark.node.Serving} wires the services that handle requests. Everything else is in the
 * subpackages, one per subject.
 */
@NullMarked
package io.tidemark.node;

import org.jspecify.annotations.NullMarked;
