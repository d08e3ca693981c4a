/**
 * Evaluates JMS message selectors, for publishers and for the AMQP server. The parser is that of Qpid JMS, which the build copies into this
 * module under another package name.
 */
@Export(substitution = Export.Substitution.NOIMPORT)
@NullMarked
package io.ngrid.spi.selector;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
