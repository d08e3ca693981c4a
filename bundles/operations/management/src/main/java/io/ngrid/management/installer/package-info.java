/**
 * Replaces the installed release of NGrid. These classes run as a temporary bundle that no feature owns and that imports nothing from
 * NGrid, so the installation neither stops nor refreshes it. See docs/internals/management.md#installing-a-release.
 */
@NullMarked
package io.ngrid.management.installer;

import org.jspecify.annotations.NullMarked;
