/** What the server and the CLI share as commands: process set-up, help and exit codes. */
@NullMarked
package io.tidemark.server.command;

import org.jspecify.annotations.NullMarked;
