package io.ngrid.spi.login;

import java.util.regex.Pattern;

/** Recognizes the addresses of this machine's loopback interface, without a lookup of names. */
public final class Loopback {
    private static final String IPV4 = "127(\\.[0-9]{1,3}){3}";

    /** Servlet containers differ in whether they shorten an IPv6 address, and put it in brackets. */
    private static final Pattern ADDRESS = Pattern.compile(
            IPV4 + "|\\[?((::|(0:){7})1(%\\w+)?|(::|(0:){5})ffff:" + IPV4 + ")]?", Pattern.CASE_INSENSITIVE);

    private Loopback() {}

    /** Returns whether the text is a literal loopback address without a port. */
    public static boolean matches(String address) {
        return ADDRESS.matcher(address).matches();
    }
}
