/** The benchmark of the transactional outbox on PostgreSQL. */
@NullMarked
package io.ngrid.benchmarks.outbox;

import org.jspecify.annotations.NullMarked;
