/**
 * NGrid for Apache Camel 3.22 and 4. {@link io.ngrid.camel.NGridClusterService} runs a route on one node at a time, and
 * {@link io.ngrid.camel.NGridIdempotentRepository} drops duplicates on all nodes.
 *
 * <p>This package is stable: its version is the number of the release in which it last changed.
 *
 * @since 1.10
 */
@Export
@Version("1.12.0")
@NullMarked
package io.ngrid.camel;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
