/**
 * The seams of storage: a disk, and what a node keeps on it.
 *
 * <p>Numbers such as [D1] are the rules of docs/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi.storage;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
