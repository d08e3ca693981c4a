/**
 * Values that NGrid's own bundles share: members, configurations, log entries. Not for consumers.
 *
 * <p>The SPI packages that the signatures of {@code NGridNodes} and {@code NodeView} expose keep a version below 1, so that users' bundles
 * still resolve. The others have the version of the release.
 *
 * <p>Numbers such as [R6] are the rules of docs/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
