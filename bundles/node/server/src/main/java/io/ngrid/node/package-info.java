/** Entry points for running a node, and for restoring and exporting its data, in plain Java. */
@Export(attribute = "exclude:=NodeInternals")
@Version("0.1.0")
@NullMarked
package io.ngrid.node;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
