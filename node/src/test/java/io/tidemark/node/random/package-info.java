/**
 * The random test over all commands: seeded scripts of requests go through a node's real services
 * to the real core and stores. Start with {@code RandomRequestsTest}.
 */
@NullMarked
package io.tidemark.node.random;

import org.jspecify.annotations.NullMarked;
