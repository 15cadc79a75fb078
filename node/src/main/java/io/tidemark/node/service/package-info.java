/**
 * The node's service interfaces, with typed requests and results. The HTTP module depends only on
 * this package of the node.
 */
@NullMarked
package io.tidemark.node.service;

import org.jspecify.annotations.NullMarked;
