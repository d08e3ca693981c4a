/** Offers elements on cron schedules. Each occurrence is one atomic step that also advances the schedule's state [Q53]. */
@NullMarked
package io.ngrid.node.schedule;

import org.jspecify.annotations.NullMarked;
