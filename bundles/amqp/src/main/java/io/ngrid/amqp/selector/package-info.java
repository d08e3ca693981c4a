/** JMS message selectors. The parser is that of Qpid JMS, which the build copies into this module under another package name. */
@NullMarked
package io.ngrid.amqp.selector;

import org.jspecify.annotations.NullMarked;
