/** Decides who leads: the sensors of a member, and the rules that move leadership. */
@NullMarked
package io.tidemark.node.cluster.leadership;

import org.jspecify.annotations.NullMarked;
