/**
 * NGrid's layer on Qpid JMS, which the client libraries and the JMS bundles share. It is not an API. docs/internals/jms.md
 * explains what it changes, and why.
 */
@NullMarked
package io.ngrid.jms.provider;

import org.jspecify.annotations.NullMarked;
