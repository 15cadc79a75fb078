/**
 * The commands of {@code tidemark definitions}. Other commands use {@link
 * io.tidemark.tools.definitions.DefinitionsFile}.
 */
@NullMarked
package io.tidemark.tools.definitions;

import org.jspecify.annotations.NullMarked;
