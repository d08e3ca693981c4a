/** Decodes elements and entries for display, and resolves the names of queues, topics and maps. */
@NullMarked
package io.ngrid.management.content;

import org.jspecify.annotations.NullMarked;
