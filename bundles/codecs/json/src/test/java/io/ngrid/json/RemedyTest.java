package io.ngrid.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RemedyTest {
    public static final class Immutable {
        private final String name;

        public Immutable(String name) {
            this.name = name;
        }

        public String getName() {
            return name;
        }
    }

    public static final class Fluent {
        private final String name = "a";

        public String name() {
            return name;
        }
    }

    sealed interface Shape {}

    record Circle(int radius) implements Shape {}

    record Labels(Map<Circle, String> labels) {}

    @Test
    void anImmutableClassNeedsACreator() {
        assertThatThrownBy(() -> JsonCodecs.of(Immutable.class).encode(new Immutable("a")))
                .hasMessageContaining("@JsonCreator");
    }

    @Test
    void textInPlaceOfAnObjectIsNotBlamedOnTheClass() {
        assertThatThrownBy(() -> JsonCodecs.of(Circle.class).decode("\"a\"".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(CodecException.class)
                .hasMessageNotContaining("@JsonCreator");
    }

    @Test
    void fluentAccessorsNeedAnnotations() {
        assertThatThrownBy(() -> JsonCodecs.of(Fluent.class).encode(new Fluent()))
                .hasMessageContaining("@JsonProperty")
                .hasMessageNotContaining("FAIL_ON_EMPTY_BEANS");
    }

    @Test
    void aSealedTypeNeedsTypeNames() {
        assertThatThrownBy(() -> JsonCodecs.of(Shape.class, Circle.class).encode(new Circle(1)))
                .hasMessageContaining("@JsonTypeInfo(use = NAME)");
    }

    @Test
    void aMapFieldNeedsSimpleKeys() {
        assertThatThrownBy(() -> JsonCodecs.of(Labels.class).encode(new Labels(Map.of(new Circle(1), "a"))))
                .hasMessageContaining("use strings, numbers or enums");
    }

    record Located(Path file) {}

    @Test
    void aPathMustBeAbsolute() {
        Codec<Located> codec = JsonCodecs.of(Located.class);
        Path relative = Path.of("in", "a.csv");
        assertThatThrownBy(() -> codec.encode(new Located(relative)))
                .hasMessageContainingAll("at /file", "toAbsolutePath()")
                .hasMessageNotContaining("@JsonProperty");
        Located absolute = new Located(relative.toAbsolutePath());
        assertThat(codec.decode(codec.encode(absolute))).isEqualTo(absolute);
    }

    record Tree(JsonNode root) {}

    @Test
    void aTreeHoldsOnlyTheDigitsOfADouble() {
        JsonNode root = JsonNodeFactory.instance.objectNode().put("rate", new BigDecimal("0.12345678901234567890123"));
        assertThatThrownBy(() -> JsonCodecs.of(Tree.class).encode(new Tree(root)))
                .hasMessageContainingAll("at /root", "digits", "as text")
                .hasMessageNotContaining("@JsonProperty");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
    interface Deduced {}

    record Square(int side) implements Deduced {}

    @Test
    void deductionIsNamedAsUnsupported() {
        for (Codec<Deduced> codec : List.of(JsonCodecs.of(Deduced.class, Square.class), JsonCodecs.of(Deduced.class))) {
            assertThatThrownBy(() -> codec.encode(new Square(1)))
                    .hasMessageContainingAll("DEDUCTION", Deduced.class.getName(), "use = NAME")
                    .hasMessageNotContaining("no such class");
        }
    }

    public static final class Consent {
        private @Nullable Boolean given;

        public boolean isGiven() {
            return Boolean.TRUE.equals(given);
        }

        public void setGiven(boolean given) {
            this.given = given;
        }
    }

    @Test
    void aPrimitiveGetterCannotStoreNull() {
        Codec<Consent> codec = JsonCodecs.of(Consent.class);
        Consent consent = new Consent();
        assertThatThrownBy(() -> codec.encode(consent))
                .isInstanceOf(CodecException.class)
                .hasMessageContainingAll("at /given", "its getter returns boolean");
        consent.setGiven(false);
        assertThat(codec.decode(codec.encode(consent)).given).isFalse();
    }
}
