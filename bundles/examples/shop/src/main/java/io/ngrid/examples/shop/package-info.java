/** A small application that gives the console something to show. It runs when {@code io.ngrid.example.shop.cfg} exists. */
@NullMarked
package io.ngrid.examples.shop;

import org.jspecify.annotations.NullMarked;
