package io.ngrid.amqp.message;

import io.ngrid.spi.selector.Cursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The bytes of a well-formed message, and where its sections are. Immutable: a change copies the other sections byte for byte. */
final class Sections {
    private final byte[] bytes;

    /** The start of each slot, and then the end of the message. */
    private final int[] starts;

    private final @Nullable Section body;

    private Sections(byte[] bytes, int[] starts, @Nullable Section body) {
        this.bytes = bytes;
        this.starts = starts;
        this.body = body;
    }

    /** Checks the structure of a message, and throws {@link IllegalArgumentException} if it is malformed. */
    static Sections of(byte[] bytes) {
        Cursor in = new Cursor(bytes, 0, bytes.length);
        int[] starts = new int[Section.SLOTS + 1];
        int nextSlot = 0;
        Section previous = null;
        Section body = null;
        while (in.hasMore()) {
            int start = in.position();
            Section section = Section.of(in.descriptor());
            if (section == null) {
                throw in.malformed("a section has an unknown descriptor");
            }
            boolean continued = section == previous && (section == Section.DATA || section == Section.SEQUENCE);
            if (section.slot < nextSlot && !continued) {
                throw in.malformed("the section " + section.symbol + " is repeated or out of order");
            }
            if (!section.accepts(in.peek())) {
                throw in.malformed("the section " + section.symbol + " has a value of another type");
            }
            in.skip();
            while (nextSlot <= section.slot) {
                starts[nextSlot++] = start;
            }
            body = section.slot == Section.DATA.slot ? section : body;
            previous = section;
        }
        Arrays.fill(starts, nextSlot, starts.length, bytes.length);
        return new Sections(bytes, starts, body);
    }

    byte[] bytes() {
        return bytes;
    }

    /** The kind of the body; null if there is none. */
    @Nullable
    Section body() {
        return body;
    }

    /** A cursor over the sections in a slot. */
    Cursor open(Section section) {
        return new Cursor(bytes, starts[section.slot], starts[section.slot + 1]);
    }

    /** The {@linkplain Cursor#scalar values} of the header or the properties, padded with nulls. */
    @Nullable
    Object[] fields(Section section) {
        @Nullable Object[] fields = new Object[Section.MAX_FIELDS];
        Cursor in = open(section);
        int count = Math.min(enter(in), fields.length);
        for (int i = 0; i < count; i++) {
            fields[i] = in.scalar();
        }
        return fields;
    }

    /** The entries of a map section that have a text as their key and a {@linkplain Cursor#scalar value} other than null. */
    Map<String, Object> entries(Section section) {
        Map<String, Object> entries = new LinkedHashMap<>();
        Cursor in = open(section);
        for (int left = enter(in); left > 0; left -= 2) {
            Object key = in.scalar();
            Object value = in.scalar();
            if (key instanceof String name && value != null) {
                entries.put(name, value);
            }
        }
        return entries;
    }

    /** The encoded fields of the header or the properties, padded with nulls to a minimum number. The list can be changed. */
    List<byte[]> encodedFields(Section section, int min) {
        List<byte[]> fields = encodedItems(section, Section.MAX_FIELDS);
        while (fields.size() < min) {
            fields.add(Encoded.none());
        }
        return fields;
    }

    /** The encoded keys and values of a map section. The list can be changed. */
    List<byte[]> encodedEntries(Section section) {
        return encodedItems(section, Integer.MAX_VALUE);
    }

    private List<byte[]> encodedItems(Section section, int max) {
        List<byte[]> items = new ArrayList<>();
        Cursor in = open(section);
        for (int left = Math.min(enter(in), max); left > 0; left--) {
            items.add(in.encoded());
        }
        return items;
    }

    private static int enter(Cursor in) {
        if (!in.hasMore()) {
            return 0;
        }
        in.descriptor();
        return in.enter();
    }

    /** Replaces or adds a section other than the body. */
    Sections with(Section section, List<byte[]> items) {
        return splice(
                section, Encoded.section(section.code, section.isMap() ? Encoded.map(items) : Encoded.list(items)));
    }

    /** Replaces or adds the body, as one data section. */
    Sections withData(byte[] content) {
        Sections changed = splice(Section.DATA, Encoded.section(Section.DATA.code, Encoded.binary(content)));
        return new Sections(changed.bytes, changed.starts, Section.DATA);
    }

    /** Replaces or adds an application property, or removes it if the encoded value is null. */
    Sections withProperty(String name, byte @Nullable [] value) {
        List<byte[]> entries = encodedEntries(Section.APPLICATION_PROPERTIES);
        for (int i = entries.size() - 2; i >= 0; i -= 2) {
            if (name.equals(new Cursor(entries.get(i), 0, entries.get(i).length).scalar())) {
                entries.subList(i, i + 2).clear();
            }
        }
        if (value != null) {
            entries.add(Encoded.string(name));
            entries.add(value);
        }
        return with(Section.APPLICATION_PROPERTIES, entries);
    }

    /** Removes a section other than the body. */
    Sections without(Section section) {
        return open(section).hasMore() ? splice(section, new byte[0]) : this;
    }

    private Sections splice(Section section, byte[] replacement) {
        int from = starts[section.slot];
        int to = starts[section.slot + 1];
        int growth = replacement.length - (to - from);
        byte[] changed = new byte[bytes.length + growth];
        System.arraycopy(bytes, 0, changed, 0, from);
        System.arraycopy(replacement, 0, changed, from, replacement.length);
        System.arraycopy(bytes, to, changed, to + growth, bytes.length - to);
        int[] moved = starts.clone();
        for (int slot = section.slot + 1; slot < moved.length; slot++) {
            moved[slot] += growth;
        }
        return new Sections(changed, moved, body);
    }
}
