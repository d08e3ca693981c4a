/** Seeded fuzzing of parsers, of nodes on loopback, and of their files. */
@NullMarked
package io.ngrid.fuzz;

import org.jspecify.annotations.NullMarked;
