package io.ngrid.node.management;

import io.ngrid.api.Printable;

/** Limits the texts that are sent to peers. */
final class Texts {
    private Texts() {}

    static String bounded(String text, int max) {
        String printable = Printable.message(text);
        return printable.length() <= max
                ? printable
                : printable.substring(0, printable.offsetByCodePoints(0, printable.codePointCount(0, max) - 1)) + "...";
    }
}
