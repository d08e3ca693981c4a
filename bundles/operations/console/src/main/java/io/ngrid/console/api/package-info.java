/** The routes of the JSON API, as listed in docs/reference/http-api.md. */
@NullMarked
package io.ngrid.console.api;

import org.jspecify.annotations.NullMarked;
