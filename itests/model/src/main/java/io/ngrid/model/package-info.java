/**
 * Model-checks the TLA+ specification of the safety core with TLC, and validates recorded runs of the code against it.
 */
@NullMarked
package io.ngrid.model;

import org.jspecify.annotations.NullMarked;
