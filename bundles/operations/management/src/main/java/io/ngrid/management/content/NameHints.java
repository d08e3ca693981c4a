package io.ngrid.management.content;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Suggests existing names in the error for an unknown one. */
public final class NameHints {
    private static final int MAX_NAMES = 20;
    private static final int MAX_SUGGESTIONS = 3;
    private static final int MAX_EDITS = 2;

    private NameHints() {}

    /**
     * Returns the end of the message: the similar names if there are any, otherwise a list.
     *
     * @param listIntro what precedes a list, such as "there are"
     */
    public static String of(String unknown, List<String> names, String listIntro) {
        String wanted = unknown.toLowerCase(Locale.ROOT);
        int edits = Math.min(MAX_EDITS, wanted.length() / 3); // every short name is similar to every other
        String similar = names.stream()
                .filter(name -> Math.abs(name.length() - wanted.length()) <= edits && distance(wanted, name) <= edits)
                .sorted(Comparator.comparingInt(name -> distance(wanted, name)))
                .limit(MAX_SUGGESTIONS)
                .collect(Collectors.joining(" or "));
        if (!similar.isEmpty()) {
            return "; did you mean " + similar + "?";
        }
        int omitted = names.size() - MAX_NAMES;
        return names.isEmpty()
                ? ""
                : "; " + listIntro + ": " + names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                        + (omitted > 0 ? " and " + omitted + " more" : "");
    }

    /** The Levenshtein distance between a text in lower case and a name, whose case is ignored. */
    private static int distance(String text, String name) {
        int[] row = IntStream.rangeClosed(0, name.length()).toArray();
        for (int i = 0; i < text.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 0; j < name.length(); j++) {
                int replaced = diagonal + (text.charAt(i) == Character.toLowerCase(name.charAt(j)) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(replaced, Math.min(row[j], diagonal) + 1);
            }
        }
        return row[name.length()];
    }
}
