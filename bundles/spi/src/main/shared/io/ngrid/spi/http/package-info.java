/** Serves the console and the metrics through an HTTP whiteboard, with either {@code javax.servlet} or {@code jakarta.servlet}. */
@Export
@Version("0.1.0")
@NullMarked
package io.ngrid.spi.http;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
