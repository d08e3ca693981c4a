/** The web console: static files and a JSON API over the management service, independent of the HTTP server. */
@NullMarked
package io.ngrid.console;

import org.jspecify.annotations.NullMarked;
