/**
 * The OSGi services through which applications use queues and maps.
 *
 * <p>Tags such as [M1] refer to the rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.services;

import org.jspecify.annotations.NullMarked;
