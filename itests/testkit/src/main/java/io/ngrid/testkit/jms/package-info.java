/** JMS clients that fail over between nodes, and the check of what they observed. The calling module provides Qpid JMS. */
@NullMarked
package io.ngrid.testkit.jms;

import org.jspecify.annotations.NullMarked;
