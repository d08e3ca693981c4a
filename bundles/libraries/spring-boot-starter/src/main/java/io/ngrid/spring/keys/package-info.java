/** The keys that only the starter has, or has in another form than Karaf. Its metadata is generated from them. */
@NullMarked
package io.ngrid.spring.keys;

import org.jspecify.annotations.NullMarked;
