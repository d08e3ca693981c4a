/**
 * Runs {@link io.ngrid.api.QueueListener}s. This package is exported only for NGrid's own bundles and is not part of
 * the API: applications use {@link io.ngrid.api.QueueConsumer}. It has the version of its bundle.
 */
@Export
@NullMarked
package io.ngrid.api.consumer;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
