/** AMQP messages, and how they and their addresses map to the elements and names of NGrid. Nothing here blocks. */
@NullMarked
package io.ngrid.amqp.message;

import org.jspecify.annotations.NullMarked;
