/**
 * The status and administrative operations of a running node, for JMX and the shell.
 *
 * <p>Tags such as [U1] refer to the rules in docs/internals/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi.view;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
