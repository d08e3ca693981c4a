package io.ngrid.spi.gateway;

/** Matches the patterns of roles and policies, in which {@code *} stands for any text. */
public final class Wildcards {
    private Wildcards() {}

    /** Matches without backtracking: the earliest occurrence of each literal part leaves the most for the others. */
    public static boolean matches(String pattern, String address) {
        int star = pattern.indexOf('*');
        if (star < 0) {
            return pattern.equals(address);
        }
        if (!address.regionMatches(0, pattern, 0, star)) {
            return false;
        }
        int position = star;
        for (int next = pattern.indexOf('*', star + 1); next >= 0; next = pattern.indexOf('*', star + 1)) {
            int found = address.indexOf(pattern.substring(star + 1, next), position);
            if (found < 0) {
                return false;
            }
            position = found + next - star - 1;
            star = next;
        }
        String last = pattern.substring(star + 1);
        return address.length() - last.length() >= position && address.endsWith(last);
    }
}
