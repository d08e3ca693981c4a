package io.ngrid.api;

/**
 * The name of a node, unique within its cluster: 1 to 64 characters from {@code A-Z a-z 0-9 . _ -}.
 *
 * <p>Node IDs are sorted naturally: runs of digits compare as numbers, so {@code node-10} is higher than
 * {@code node-9}. The eligible node with the highest ID becomes the leader.
 *
 * @param value the name
 */
public record NodeId(String value) implements Comparable<NodeId> {
    /**
     * Creates and validates a node ID.
     *
     * @throws ConfigurationException if the name is invalid
     */
    public NodeId {
        Names.check("node", value, Names.MAX_NODE_ID);
    }

    /** Compares node IDs in natural sort order, which is consistent with {@code equals}. */
    @Override
    public int compareTo(NodeId other) {
        String a = value;
        String b = other.value;
        int i = 0;
        int j = 0;
        while (i < a.length() && j < b.length()) {
            if (isDigit(a.charAt(i)) && isDigit(b.charAt(j))) {
                int endA = endOfDigits(a, i);
                int endB = endOfDigits(b, j);
                int order = compareNumbers(a, i, endA, b, j, endB);
                if (order != 0) {
                    return order;
                }
                i = endA;
                j = endB;
            } else {
                int order = Character.compare(a.charAt(i), b.charAt(j));
                if (order != 0) {
                    return order;
                }
                i++;
                j++;
            }
        }
        int rest = Integer.compare(a.length() - i, b.length() - j);
        return rest != 0 ? rest : a.compareTo(b); // node-01 and node-1 are different names
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static int endOfDigits(String s, int from) {
        int end = from;
        while (end < s.length() && isDigit(s.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Compares two runs of digits as if the shorter one had leading zeros. */
    private static int compareNumbers(String a, int startA, int endA, String b, int startB, int endB) {
        for (int place = Math.max(endA - startA, endB - startB); place > 0; place--) {
            char x = endA - place < startA ? '0' : a.charAt(endA - place);
            char y = endB - place < startB ? '0' : b.charAt(endB - place);
            if (x != y) {
                return Character.compare(x, y);
            }
        }
        return 0;
    }

    @Override
    public String toString() {
        return value;
    }
}
