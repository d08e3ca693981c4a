/** What the scripts of Unix and Windows share. It runs before any bundle is found, so it uses only the JDK. */
@NullMarked
package io.ngrid.launcher;

import org.jspecify.annotations.NullMarked;
