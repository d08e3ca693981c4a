/**
 * Runs {@link io.ngrid.api.QueueListener}s. This package is exported only for NGrid's own bundles, and has the version of its
 * bundle. Applications use {@link io.ngrid.api.QueueConsumer}.
 */
@Export
@NullMarked
package io.ngrid.runtime.worker;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
