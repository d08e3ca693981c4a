/** The selectors of links and subscriptions. */
@NullMarked
package io.ngrid.amqp.selector;

import org.jspecify.annotations.NullMarked;
