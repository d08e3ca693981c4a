/** Searches of a queue, and actions on their matches. */
@NullMarked
package io.ngrid.management.search;

import org.jspecify.annotations.NullMarked;
