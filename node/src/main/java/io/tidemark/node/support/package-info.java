/**
 * What all subjects of a node build on: periodic tasks, text and certificate files, object stores
 * and requests to other systems.
 */
@NullMarked
package io.tidemark.node.support;

import org.jspecify.annotations.NullMarked;
