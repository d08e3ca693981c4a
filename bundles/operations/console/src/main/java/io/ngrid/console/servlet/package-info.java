/** The only code that depends on the HTTP server, OSGi and Karaf. */
@NullMarked
package io.ngrid.console.servlet;

import org.jspecify.annotations.NullMarked;
