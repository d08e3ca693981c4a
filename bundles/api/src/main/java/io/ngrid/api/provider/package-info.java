/**
 * Connects the static methods of the API to {@code ngrid-runtime}. This package is not part of the API, and has the version of its bundle.
 */
@Export
@NullMarked
package io.ngrid.api.provider;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
