/**
 * Value types shared by NGrid's own bundles: members, configurations and log entries. Not for applications.
 *
 * <p>The SPI packages exposed by the signatures of {@code NGridNodes} and {@code NodeView} keep a version below 1, so
 * that application bundles still resolve. The others have the version of the release.
 *
 * <p>Tags such as [R6] refer to the rules in docs/internals/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
