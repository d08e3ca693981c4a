/**
 * Runs Karaf 4.4 on Java 25, by rewriting a few of its classes while they load. Karaf 4.5 needs none of this, so no other module may depend on
 * these classes.
 *
 * <p>The rewritten classes call helpers in {@code org.apache.karaf.jaas.boot}, because that is a package which every Karaf makes visible to all
 * bundles.
 */
@NullMarked
package io.ngrid.bridge;

import org.jspecify.annotations.NullMarked;
