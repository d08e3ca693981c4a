package io.ngrid.api.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.RemovedFields;
import io.ngrid.api.StoredAs;
import io.ngrid.api.ValueUpdate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored fields that a class has renamed, has removed, or does not have yet. */
class ChangedFieldsTest {
    private static Codec<Object> kryo(Class<?>... classes) {
        return Codecs.kryo(ChangedFieldsTest.class.getClassLoader(), classes);
    }

    private static byte[] bytes(Object object) {
        return kryo(object.getClass()).encode(object);
    }

    private static byte[] update(byte[] stored, Object replacement) {
        return kryo(replacement.getClass()).decodeForUpdate(stored).encode(replacement, 1);
    }

    record Payment(String account, int cents) {}

    record Renamed(String account, int amount) {}

    record Widened(String account, long amount) {}

    record Annotated(String account, @StoredAs("cents") int amount) {}

    record Twice(
            String account, @StoredAs({"cents", "amount"}) int total) {}

    @RemovedFields("cents")
    record Replaced(String account, int attempts) {}

    record OtherType(String account, boolean paid) {}

    record Lines(List<String> lines, String[] tags) {}

    record Items(List<String> items, String[] tags) {}

    record Labels(List<String> lines, String[] labels) {}

    @Test
    void aRenamedFieldIsNotReadAsZero() {
        byte[] stored = bytes(new Payment("ann", 36));
        for (Class<?> type : List.of(Renamed.class, Widened.class)) {
            assertThatThrownBy(() -> kryo(type).decode(stored))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContainingAll(
                            type.getName(), "field amount", "@StoredAs(\"cents\")", "@RemovedFields(\"cents\")");
        }
        byte[] lines = bytes(new Lines(List.of("tea"), new String[] {"new"}));
        assertThatThrownBy(() -> kryo(Items.class).decode(lines)).hasMessageContaining("@StoredAs(\"lines\")");
        assertThatThrownBy(() -> kryo(Labels.class).decode(lines)).hasMessageContaining("@StoredAs(\"tags\")");
        assertThatThrownBy(() -> kryo(Payment.class).decode(bytes(new Renamed("ann", 36))))
                .as("after a rollback")
                .isInstanceOf(CodecException.class);
    }

    @Test
    void aReplacedFieldIsSkipped() {
        byte[] stored = bytes(new Payment("ann", 36));
        assertThat(kryo(Replaced.class).decode(stored)).isEqualTo(new Replaced("ann", 0));
        assertThat(kryo(OtherType.class).decode(stored)).isEqualTo(new OtherType("ann", false));
        assertThat(update(stored, new Replaced("ann", 1))).isEqualTo(bytes(new Replaced("ann", 1)));
    }

    @Test
    void anAnnotatedFieldKeepsTheBytesOfValuesAndKeys() {
        assertThat(bytes(new Annotated("ann", 36))).isEqualTo(bytes(new Payment("ann", 36)));
        assertThat(kryo(Annotated.class).forKeys().encode(new Annotated("ann", 36)))
                .isEqualTo(kryo(Payment.class).forKeys().encode(new Payment("ann", 36)));
    }

    @Test
    void everyNameIsReadAndOnlyTheFirstIsWritten() {
        for (Object stored : List.of(new Payment("ann", 36), new Renamed("ann", 36))) {
            assertThat(kryo(Annotated.class).decode(bytes(stored))).isEqualTo(new Annotated("ann", 36));
            assertThat(kryo(Twice.class).decode(bytes(stored))).isEqualTo(new Twice("ann", 36));
            assertThat(update(bytes(stored), new Twice("ann", 1))).isEqualTo(bytes(new Payment("ann", 1)));
        }
    }

    record Clash(int cents, @StoredAs("cents") int amount) {}

    @Test
    void twoFieldsCannotShareAName() {
        assertThatThrownBy(() -> bytes(new Clash(1, 2)))
                .isInstanceOfAny(ConfigurationException.class, CodecException.class)
                .hasMessageContaining("both stored as cents");
    }

    static class Bean {
        long cents = 36;
    }

    static class RenamedBean {
        long amount;
    }

    static class AnnotatedBean {
        @StoredAs("cents")
        long amount;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void bothFormatsReportARenameInAClassButNotInAKey(int level) {
        byte[] stored = kryo(Bean.class).encode(new Bean(), level);
        assertThatThrownBy(() -> kryo(RenamedBean.class).decode(stored)).hasMessageContaining("@StoredAs(\"cents\")");
        assertThat(((AnnotatedBean) kryo(AnnotatedBean.class).decode(stored)).amount)
                .isEqualTo(36);
        byte[] key = kryo(Bean.class).forKeys().encode(new Bean(), level);
        assertThat(((RenamedBean) kryo(RenamedBean.class).forKeys().decode(key)).amount)
                .isZero();
    }

    record Node(int value) {}

    record Linked(int value, @Nullable Linked next) {}

    record Marked(int value, boolean mark) {}

    @Test
    void anUpdateWritesTheBytesOfTheNewerClass() {
        Linked tail = new Linked(2, new Linked(3, null));
        assertThat(update(bytes(new Linked(1, tail)), new Node(5))).isEqualTo(bytes(new Linked(5, tail)));
    }

    @Test
    void aKeptFieldIsNeverReadWithAnotherLayout() {
        byte[] stored = bytes(new Linked(1, new Linked(2, null)));
        assertThatThrownBy(() -> update(stored, new Marked(5, true)))
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll("field next", "cannot be kept");
    }

    @Test
    void anObjectOfAnotherClassGetsNoFields() {
        Codec<Object> codec = kryo(Node.class, Payment.class);
        ValueUpdate<Object> update = codec.decodeForUpdate(bytes(new Marked(1, true)));
        assertThat(update.encode(new Payment("ann", 1), 1)).isEqualTo(codec.encode(new Payment("ann", 1)));
    }
}
