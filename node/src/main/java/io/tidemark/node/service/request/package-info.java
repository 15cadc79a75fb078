/** What every service shares: who makes a request, and its result or problem. */
@NullMarked
package io.tidemark.node.service.request;

import org.jspecify.annotations.NullMarked;
