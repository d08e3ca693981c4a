package io.ngrid.jms.backlog;

/** Prints errors. Clients quote their addresses in them, and an address can contain passwords. */
final class Errors {
    private Errors() {}

    static void print(String text) {
        System.err.println(
                text.replaceAll("(?i)(password\\w*=)[^&\\n]*", "$1***").replaceAll("://\\S*@", "://***@"));
    }
}
