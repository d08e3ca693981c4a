/**
 * The contracts and values that the node shares with workers and the stable bundles. This package is exported only for NGrid's
 * own bundles, and has the version of its bundle.
 */
@Export
@NullMarked
package io.ngrid.runtime;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
