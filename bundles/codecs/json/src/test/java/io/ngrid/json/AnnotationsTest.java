package io.ngrid.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Annotations have the same effect with the codec's Jackson, as in plain Java, and with another copy, as in OSGi. */
class AnnotationsTest {
    private static final ClassLoader SHARED = AnnotationsTest.class.getClassLoader();
    private static final ClassLoader SEPARATE = new BundleLoader(true);

    /** Defines the samples again, with its own copy of Jackson or without any. */
    private static final class BundleLoader extends ClassLoader {
        private final boolean hasJackson;

        BundleLoader(boolean hasJackson) {
            super(SHARED);
            this.hasJackson = hasJackson;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            boolean jackson = name.startsWith("com.fasterxml.");
            if (jackson && !hasJackson) {
                throw new ClassNotFoundException(name);
            } else if (!jackson && !name.startsWith(Samples.class.getName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name);
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static Codec<Object> codec(ClassLoader loader, String sample) throws ClassNotFoundException {
        return (Codec<Object>) JsonCodecs.of(loader.loadClass(Samples.class.getName() + "$" + sample));
    }

    private static String rewrite(Codec<Object> codec, String json) {
        return new String(codec.encode(codec.decode(json.getBytes(UTF_8))), UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Renamed    | {"no":7,"secret":"x"}                  | {"id":7}
            Formatted  | {"day":"24.12.2025"}                   | {"day":"24.12.2025"}
            Sized      | {"size":"tiny"}                        | {"size":"s"}
            Payment    | {"digits":"1","kind":"card"}           | {"kind":"card","digits":"1"}
            Payments   | {"all":[{"digits":"1","kind":"card"}]} | {"all":[{"kind":"card","digits":"1"}]}
            Code       | "ab"                                   | "AB"
            Inheriting | {"hidden":1,"more":2}                  | {"hidden":1,"more":2}
            Bundled    | {"present":"a","absent":null}          | {"present":"a"}
            Snake      | {"order_id":5}                         | {"order_id":"5"}
            Built      | {"size":1}                             | {"size":2}
            """)
    void honoursAnnotations(String sample, String read, String written) throws Exception {
        for (ClassLoader loader : List.of(SHARED, SEPARATE)) {
            assertThat(rewrite(codec(loader, sample), read)).as("%s", loader).isEqualTo(written);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ByClass", "ByMinimalClass", "Nested", "ClassTyped", "ClassKey"})
    void rejectsClassesWhoseDataWouldNameAClass(String sample) {
        for (ClassLoader loader : List.of(SHARED, SEPARATE)) {
            assertThatThrownBy(() -> codec(loader, sample))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContainingAll(sample, "stored data must not name a class");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Custom | {"text":"a"}   | {"text":"A"}
            Tree   | {"node":[1,2]} | {"node":[1,2]}
            """)
    void codeOfAnotherJacksonIsRejectedRatherThanIgnored(String sample, String read, String written) throws Exception {
        assertThat(rewrite(codec(SHARED, sample), read)).isEqualTo(written);
        assertThatThrownBy(() -> codec(SEPARATE, sample))
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll(sample, "another copy of Jackson");
    }

    @Test
    void rejectsAnnotationsThatTheBundleCannotLoad() {
        assertThatThrownBy(() -> codec(new BundleLoader(false), "Renamed"))
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll("@com.fasterxml.jackson.annotation.Json", "import or embed that package");
    }

    @Test
    void retainsNoClassOfAnApplication() throws Exception {
        WeakReference<ClassLoader> loader = useAndDiscard();
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            System.gc();
            return loader.get() == null;
        });
    }

    private static WeakReference<ClassLoader> useAndDiscard() throws Exception {
        ClassLoader loader = new BundleLoader(true);
        rewrite(codec(loader, "Payments").forKeys(), "{\"all\":[{\"kind\":\"card\"}]}");
        rewrite(codec(loader, "Sized"), "{\"size\":\"s\"}");
        return new WeakReference<>(loader);
    }
}
