package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoSerializable;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.CollectionSerializer.BindCollection;
import com.esotericsoftware.kryo.serializers.DefaultSerializers.StringSerializer;
import com.esotericsoftware.kryo.serializers.FieldSerializer;
import com.esotericsoftware.kryo.serializers.FieldSerializer.Bind;
import com.esotericsoftware.kryo.serializers.MapSerializer.BindMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One sample for each way in which a class or field affects the encoding. The golden bytes are in fields.txt. */
@SuppressWarnings("UnusedVariable") // the codec reads the fields
final class FieldSamples {
    static final Class<?>[] CLASSES = {
        Primitives.class,
        Immutable.class,
        Box.class,
        TextBox.class,
        Boxes.class,
        Hiding.class,
        Annotated.class,
        Empty.class,
        Wrapper.class,
        SelfWritten.class,
        Celsius.class
    };

    static final class Primitives {
        private boolean flag = true;
        private byte small = -1;
        private char letter = '€';
        private short medium = -300;
        private int number = -70_000;
        private long large = 1L << 40;
        private float single = 1.5f;
        private double precise = -0.0;
        private Integer boxed = 7;
        private Number any = 8L;
        private transient int cache = 9;
    }

    static final class Immutable {
        private final String text;
        private final long number;
        private final List<String> list;

        Immutable(String text, long number, List<String> list) {
            this.text = text;
            this.number = number;
            this.list = list;
        }
    }

    static class Box<T> {
        T one;
        List<T> many;

        Box(T value) {
            one = value;
            many = new ArrayList<>(List.of(value, value));
        }
    }

    static final class TextBox extends Box<String> {
        TextBox() {
            super("default");
        }
    }

    /** Kryo omits the class of an element if the type arguments determine it. */
    static final class Boxes {
        private int before = 1;
        private Box<String> exact = new Box<>("a");
        private Box<Box<Integer>> nested = new Box<>(new Box<>(2));
        private Box<?> unknown = new Box<>(3L);
        private List<Box<String>> list = new ArrayList<>(List.of(new Box<>("b"), new TextBox()));
        private Map<String, List<Integer>> map = new HashMap<>(Map.of("c", List.of(4, 5)));
        private Object raw = new ArrayList<>(List.of("d"));
    }

    static class Hidden {
        private String name = "same";
    }

    static final class Hiding extends Hidden {
        private String name = "same";
    }

    static final class Annotated {
        @Bind(variableLengthEncoding = false)
        private int fixedInt = 1;

        @Bind(variableLengthEncoding = false)
        private long fixedLong = 2;

        @Bind(serializer = Reversed.class)
        private CharSequence bound = "abc";

        @Bind(serializer = Reversed.class)
        private String notBound = "abc";

        @BindCollection(elementClass = String.class, elementSerializer = Reversed.class, elementsCanBeNull = false)
        private List<Object> list = new ArrayList<>(List.of("def"));

        @BindMap(
                keyClass = String.class,
                keySerializer = StringSerializer.class,
                keysCanBeNull = false,
                valueClass = String.class,
                valueSerializer = Reversed.class)
        private Map<Object, Object> map = new HashMap<>(Map.of("key", "ghi"));

        @FieldSerializer.Optional("absent")
        private String optional = "left out";

        @FieldSerializer.NotNull
        private Object missing;
    }

    public static final class Reversed extends Serializer<String> {
        @Override
        public void write(Kryo kryo, Output output, String text) {
            output.writeString(new StringBuilder(text).reverse().toString());
        }

        @Override
        public String read(Kryo kryo, Input input, Class<? extends String> type) {
            return new StringBuilder(input.readString()).reverse().toString();
        }
    }

    static final class Empty {}

    record Wrapper(Box<String> box, Empty empty) {}

    static final class SelfWritten implements KryoSerializable {
        private Immutable part;

        SelfWritten(Immutable part) {
            this.part = part;
        }

        @Override
        public void write(Kryo kryo, Output output) {
            kryo.writeObject(output, part);
        }

        @Override
        public void read(Kryo kryo, Input input) {
            part = kryo.readObject(input, Immutable.class);
        }
    }

    @DefaultSerializer(CelsiusSerializer.class)
    record Celsius(int degrees) {}

    public static final class CelsiusSerializer extends Serializer<Celsius> {
        @Override
        public void write(Kryo kryo, Output output, Celsius value) {
            output.writeByte(value.degrees());
        }

        @Override
        public Celsius read(Kryo kryo, Input input, Class<? extends Celsius> type) {
            return new Celsius(input.readByte());
        }
    }

    private FieldSamples() {}

    static Map<String, Object> all() {
        Map<String, Object> all = new LinkedHashMap<>();
        Immutable immutable = new Immutable("tea", -1, List.of("a"));
        all.put("primitives", new Primitives());
        all.put("final fields", immutable);
        all.put("null fields", new Immutable(null, 0, null));
        all.put("two of a class", List.of(immutable, immutable));
        all.put("type argument of the superclass", new TextBox());
        all.put("type arguments of fields", new Boxes());
        all.put("hidden field", new Hiding());
        all.put("annotations", new Annotated());
        all.put("in a record", new Wrapper(new Box<>("e"), new Empty()));
        all.put("KryoSerializable", new SelfWritten(immutable));
        all.put("DefaultSerializer", new Celsius(21));
        return all;
    }
}
