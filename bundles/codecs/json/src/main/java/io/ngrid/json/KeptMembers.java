package io.ngrid.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.type.WritableTypeId;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link UnknownMembers} of a stored value into its replacement. A decoded object keeps its members wherever it is moved. A
 * new object gets those of the object of its class that was in the same property or under the same map key.
 */
final class KeptMembers {
    /** An object as it was decoded, before the application could modify it. */
    private record Original(Class<?> type, Map<String, String> members, Map<String, Original> properties) {}

    /** A JSON object that is being written. */
    private static final class Open {
        final Set<String> names = new HashSet<>();
        final @Nullable Original original;
        String name = "";

        Open(@Nullable Original original) {
            this.original = original;
        }
    }

    private final IdentityHashMap<Object, Map<String, String>> unknown;
    private final IdentityHashMap<Object, Original> decoded = new IdentityHashMap<>();

    /** Has the value itself as its property with the empty name. */
    private final Original root = new Original(Object.class, Map.of(), new HashMap<>());

    KeptMembers(UnknownMembers unknown) {
        this.unknown = unknown.byOwner();
    }

    /** Returns the generator with which the decoded value must be written first, to find the places of its objects. */
    JsonGenerator recording(JsonGenerator target) {
        return new Generator(target) {
            @Override
            Original originalOf(Object object, @Nullable Original parent, String name) {
                Original original =
                        new Original(typeOf(object), unknown.getOrDefault(object, Map.of()), new HashMap<>());
                if (!(object instanceof Map)) { // an empty map can be a constant
                    decoded.put(object, original);
                }
                if (parent != null) {
                    parent.properties().put(name, original);
                }
                return original;
            }
        };
    }

    /** Adds the objects that a failed recording has not reached. They keep their members, but do not pass them to new objects. */
    void recordWithoutPlaces() {
        unknown.forEach((object, members) ->
                decoded.putIfAbsent(object, new Original(typeOf(object), members, new HashMap<>())));
    }

    /** Returns the generator for the replacement. */
    JsonGenerator adding(JsonGenerator target) {
        return new Generator(target) {
            @Override
            @Nullable
            Original originalOf(Object object, @Nullable Original parent, String name) {
                Original before = parent == null ? null : parent.properties().get(name);
                return decoded.getOrDefault(object, before != null && before.type() == typeOf(object) ? before : null);
            }
        };
    }

    private static Class<?> typeOf(Object object) {
        return object instanceof Map ? Map.class : object.getClass();
    }

    /** Follows the objects that Jackson writes, and ends each with the members of its original. */
    private abstract class Generator extends JsonGeneratorDelegate {
        private final Deque<Open> open = new ArrayDeque<>();

        /** Whether a type ID is being written, whose wrapper is not an object of the application. */
        private boolean inTypeId;

        Generator(JsonGenerator target) {
            super(target, false);
            open.push(new Open(root));
        }

        abstract @Nullable Original originalOf(Object object, @Nullable Original parent, String name);

        /** The place of an element is unknown, because an update can insert, remove and reorder elements. */
        private Open enter(@Nullable Object object) {
            Open parent = open.element();
            Original owner = getOutputContext().inArray() ? null : parent.original;
            return new Open(object == null ? null : originalOf(object, owner, parent.name));
        }

        private void start(@Nullable Object object) {
            if (!inTypeId) {
                open.push(enter(object));
            }
        }

        private void end() throws IOException {
            Open ended = open.pop();
            if (ended.original != null) {
                for (Map.Entry<String, String> member : ended.original.members().entrySet()) {
                    if (!ended.names.contains(member.getKey())) {
                        delegate.writeFieldName(member.getKey());
                        delegate.writeRawValue(member.getValue());
                    }
                }
            }
        }

        private void named(String name) {
            if (!inTypeId) {
                open.element().name = name;
                open.element().names.add(name);
            }
        }

        @Override
        public void writeStartObject() throws IOException {
            start(null);
            super.writeStartObject();
        }

        @Override
        public void writeStartObject(Object object) throws IOException {
            start(object);
            super.writeStartObject(object);
        }

        @Override
        public void writeStartObject(Object object, int size) throws IOException {
            start(object);
            super.writeStartObject(object, size);
        }

        @Override
        public void writeEndObject() throws IOException {
            if (!inTypeId) {
                end();
            }
            super.writeEndObject();
        }

        @Override
        public void writeFieldName(String name) throws IOException {
            named(name);
            super.writeFieldName(name);
        }

        @Override
        public void writeFieldName(SerializableString name) throws IOException {
            named(name.getValue());
            super.writeFieldName(name);
        }

        @Override
        public void writeFieldId(long id) throws IOException {
            writeFieldName(Long.toString(id));
        }

        @Override
        public WritableTypeId writeTypePrefix(WritableTypeId id) throws IOException {
            Open typed = enter(id.valueShape == JsonToken.START_OBJECT ? id.forValue : null);
            if (id.asProperty != null) {
                typed.names.add(id.asProperty);
            }
            open.push(typed);
            inTypeId = true;
            WritableTypeId written = super.writeTypePrefix(id);
            inTypeId = false;
            return written;
        }

        @Override
        public WritableTypeId writeTypeSuffix(WritableTypeId id) throws IOException {
            end();
            inTypeId = true;
            WritableTypeId written = super.writeTypeSuffix(id);
            inTypeId = false;
            return written;
        }
    }
}
