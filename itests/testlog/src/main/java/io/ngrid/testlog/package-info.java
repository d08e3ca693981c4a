/** Lets tests read what they log. */
@NullMarked
package io.ngrid.testlog;

import org.jspecify.annotations.NullMarked;
