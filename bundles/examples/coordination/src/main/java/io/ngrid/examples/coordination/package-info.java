/** Examples of coordination through distributed maps. */
@NullMarked
package io.ngrid.examples.coordination;

import org.jspecify.annotations.NullMarked;
