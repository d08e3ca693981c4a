/**
 * Generates small JMS applications from seeds, runs them under faults, and checks their histories. A seed determines the application and
 * its faults, but not the timing of its threads.
 */
@NullMarked
package io.ngrid.amqp.checker;

import org.jspecify.annotations.NullMarked;
