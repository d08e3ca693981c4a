/** A JMS connection factory for applications outside the containers of the nodes. */
@NullMarked
package io.ngrid.jms.client;

import org.jspecify.annotations.NullMarked;
