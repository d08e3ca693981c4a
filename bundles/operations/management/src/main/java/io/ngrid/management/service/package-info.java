/** Assembles the management service from the other packages. */
@NullMarked
package io.ngrid.management.service;

import org.jspecify.annotations.NullMarked;
