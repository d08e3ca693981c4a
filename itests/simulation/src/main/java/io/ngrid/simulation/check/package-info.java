/** Client histories, and the checkers that decide whether correct queues and maps could have produced them. */
@NullMarked
package io.ngrid.simulation.check;

import org.jspecify.annotations.NullMarked;
