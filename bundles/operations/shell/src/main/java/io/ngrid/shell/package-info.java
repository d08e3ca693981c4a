/** The Karaf shell commands of the {@code ngrid} scope. */
@NullMarked
package io.ngrid.shell;

import org.jspecify.annotations.NullMarked;
