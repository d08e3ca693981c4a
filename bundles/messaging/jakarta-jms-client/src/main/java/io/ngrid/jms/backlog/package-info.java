/**
 * The command {@code ngrid-move-backlog}, described in docs/jms/move-backlog.md. It is not an API. It is in this module because it must share
 * the library's private copy of Qpid JMS, or forwarding a message would deserialize its body.
 */
@NullMarked
package io.ngrid.jms.backlog;

import org.jspecify.annotations.NullMarked;
