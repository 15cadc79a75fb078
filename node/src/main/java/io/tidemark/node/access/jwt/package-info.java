/** JSON Web Tokens and the keys that sign and verify them. */
@NullMarked
package io.tidemark.node.access.jwt;

import org.jspecify.annotations.NullMarked;
