/** Changes and reads namespaces, previews their IDs and forecasts when they run out. */
@NullMarked
package io.tidemark.node.namespace;

import org.jspecify.annotations.NullMarked;
