/** Tests of the operating system tools that inject faults. */
@NullMarked
package io.tidemark.jepsen.os;

import org.jspecify.annotations.NullMarked;
