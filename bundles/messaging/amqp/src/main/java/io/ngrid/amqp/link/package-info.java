/** What the handlers of links and destinations need from their connection. This package is internal. */
@NullMarked
package io.ngrid.amqp.link;

import org.jspecify.annotations.NullMarked;
