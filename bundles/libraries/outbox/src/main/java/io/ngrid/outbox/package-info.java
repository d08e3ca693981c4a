/**
 * A transactional outbox on plain JDBC. {@link io.ngrid.outbox.Outbox} offers and publishes elements if a database transaction commits.
 *
 * <p>This package is stable: its version is the number of the release in which it last changed.
 *
 * @since 1.12
 */
@Export
@Version("1.12.0")
@NullMarked
package io.ngrid.outbox;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
