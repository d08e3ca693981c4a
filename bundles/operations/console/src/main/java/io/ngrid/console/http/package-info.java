/** Requests, responses and errors, independent of the HTTP server. */
@NullMarked
package io.ngrid.console.http;

import org.jspecify.annotations.NullMarked;
