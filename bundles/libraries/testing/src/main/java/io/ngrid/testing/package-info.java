/**
 * Tests applications against a real node. Start with {@link io.ngrid.testing.NGridExtension} in JUnit 5, and otherwise
 * with {@link io.ngrid.testing.TestNode}. This library runs on the class path, not in OSGi.
 */
@NullMarked
package io.ngrid.testing;

import org.jspecify.annotations.NullMarked;
