/**
 * Registers a JMS connection factory for the container's node. The build derives the bundle for the other JMS API from
 * the same sources, by replacing the name of the API's package.
 */
@NullMarked
package io.ngrid.jms;

import org.jspecify.annotations.NullMarked;
