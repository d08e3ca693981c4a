/** Detects the findings that {@link io.ngrid.spi.finding.FindingType} declares. */
@NullMarked
package io.ngrid.management.findings;

import org.jspecify.annotations.NullMarked;
