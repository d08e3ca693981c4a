package io.ngrid.services;

import java.util.Arrays;

/** Compares names to detect typing errors. */
final class Spelling {
    private Spelling() {}

    static boolean isSimilar(String a, String b) {
        return hasSameLetters(a, b) || differsInOneLetter(a, b);
    }

    /** Whether two names differ only in case and in the order of their letters. */
    static boolean hasSameLetters(String a, String b) {
        return Arrays.equals(
                a.chars().map(Character::toLowerCase).sorted().toArray(),
                b.chars().map(Character::toLowerCase).sorted().toArray());
    }

    private static boolean differsInOneLetter(String a, String b) {
        int first = Arrays.mismatch(a.toCharArray(), b.toCharArray());
        int rest = Math.max(a.length(), b.length()) - first - 1;
        return Math.abs(a.length() - b.length()) <= 1 && a.regionMatches(a.length() - rest, b, b.length() - rest, rest);
    }
}
