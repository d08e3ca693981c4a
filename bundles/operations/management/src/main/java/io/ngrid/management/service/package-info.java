/** The management service: summaries, findings, settings as text, and audited operations. */
@NullMarked
package io.ngrid.management.service;

import org.jspecify.annotations.NullMarked;
