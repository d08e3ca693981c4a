/** Logins, sessions and the checks on the origin of a request. */
@NullMarked
package io.ngrid.console.auth;

import org.jspecify.annotations.NullMarked;
