/** Finds what a pasted text stands for, with bounded work. */
@NullMarked
package io.tidemark.node.search;

import org.jspecify.annotations.NullMarked;
