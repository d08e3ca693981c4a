/**
 * The decisions of a worker, without threads, clocks or calls to the cluster. Start with
 * {@link io.ngrid.runtime.worker.core.WorkerCore}. The rules [W1] to [W9] are in docs/internals/workers.md.
 */
@NullMarked
package io.ngrid.runtime.worker.core;

import org.jspecify.annotations.NullMarked;
