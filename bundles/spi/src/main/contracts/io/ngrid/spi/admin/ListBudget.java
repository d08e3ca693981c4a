package io.ngrid.spi.admin;

/** Bounds a list of stored content that one call collects for an operator, so that it cannot exhaust the node's heap. Not thread-safe. */
public final class ListBudget {
    /** The largest element or key takes half of this in hexadecimal. */
    private static final long MAX_CHARACTERS = 32 << 20;

    private final String subject;
    private long characters;
    private int fitting;

    /**
     * Creates the budget of one list.
     *
     * @param subject what is listed, such as "keys of map prices"
     */
    public ListBudget(String subject) {
        this.subject = subject;
    }

    /** Counts the next item and returns it. Throws {@link IllegalArgumentException} if it does not fit. */
    public String add(String text) {
        add(text.length());
        return text;
    }

    /** Counts an item by its number of characters. Throws {@link IllegalArgumentException} if it does not fit. */
    public void add(long length) {
        characters += length;
        check();
        fitting++;
    }

    /** Throws {@link IllegalArgumentException} if an item has not fitted. The first always fits, so that each can be read. */
    public void check() {
        if (characters > MAX_CHARACTERS && fitting > 0) {
            throw new IllegalArgumentException("the requested " + subject + " exceed " + MAX_CHARACTERS
                    + " characters; ask for at most " + fitting + " of them, and read the others in further pages");
        }
    }
}
