package io.ngrid.itests.kryo;

import com.esotericsoftware.kryo.DefaultSerializer;
import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.KryoSerializable;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.List;

/** Element classes that depend on Kryo. Their state is transient, so it survives only if NGrid calls their own serialization. */
public final class Elements {
    public static final List<Class<?>> CLASSES = List.of(SelfWritten.class, Annotated.class, Plain.class);

    private Elements() {}

    /** One element of each class. */
    public static List<Object> of(String text) {
        return List.of(new SelfWritten(text), new Annotated(text), new Plain(text));
    }

    public static final class SelfWritten implements KryoSerializable {
        private transient String text;

        SelfWritten(String text) {
            this.text = text;
        }

        @Override
        public void write(Kryo kryo, Output output) {
            output.writeString(text);
        }

        @Override
        public void read(Kryo kryo, Input input) {
            text = input.readString();
        }

        @Override
        public String toString() {
            return "self-written " + text;
        }
    }

    @DefaultSerializer(AnnotatedSerializer.class)
    public static final class Annotated {
        private final transient String text;

        Annotated(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return "annotated " + text;
        }
    }

    public static final class AnnotatedSerializer extends Serializer<Annotated> {
        @Override
        public void write(Kryo kryo, Output output, Annotated element) {
            output.writeString(element.text);
        }

        @Override
        public Annotated read(Kryo kryo, Input input, Class<? extends Annotated> type) {
            return new Annotated(input.readString());
        }
    }

    /** Has no constructor without arguments, so reading it needs Objenesis. */
    public static final class Plain {
        private final String text;

        Plain(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return "plain " + text;
        }
    }
}
