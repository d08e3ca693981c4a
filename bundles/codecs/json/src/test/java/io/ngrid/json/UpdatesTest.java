package io.ngrid.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.ngrid.api.CodecException;
import io.ngrid.api.ValueUpdate;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** An update keeps the stored members that the class does not know, and no others. */
class UpdatesTest {
    /** The JSON has single quotes. */
    private static <T> String update(Class<T> type, String stored, UnaryOperator<T> function) {
        ValueUpdate<T> update =
                JsonCodecs.of(type).decodeForUpdate(stored.replace('\'', '"').getBytes(UTF_8));
        return new String(update.encode(function.apply(update.value()), 1), UTF_8).replace('"', '\'');
    }

    record Plain(int id) {}

    @Test
    void keepsAMemberExactly() {
        String value = "{'z':[1.10,1E+400,12345678901234567890.5,-0.0,null,true],'a':'é😀\\ud800'}";
        for (String stored : new String[] {"{'new':" + value + ",'id':1}", "{'id':1,'new':" + value + "}"}) {
            assertThat(update(Plain.class, stored, _ -> new Plain(2))).isEqualTo("{'id':2,'new':" + value + "}");
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(value = "gone", ignoreUnknown = true)
    record Known(@JsonAlias("old") Plain part, @Nullable String note) {}

    @Test
    void keepsNoAliasIgnoredPropertyOrClearedValue() {
        assertThat(update(
                        Known.class,
                        "{'old':{'id':1,'gone':5},'gone':1,'note':'a','new':2}",
                        _ -> new Known(new Plain(2), null)))
                .isEqualTo("{'part':{'id':2,'gone':5},'new':2}");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonTypeName("price")
    record Price(@JsonAlias("id") long cents, BigDecimal rate) {}

    record Renamed(@JsonAlias("id") int number) {}

    @Test
    void theOwnNameWinsIfAnOlderClassHasAddedTheAlias() {
        String both = update(Plain.class, "{'number':7}", plain -> plain);
        assertThat(both).isEqualTo("{'id':0,'number':7}");
        for (String stored : new String[] {both, "{'number':7,'id':0}", "{'id':7}"}) {
            assertThat(update(Renamed.class, stored, renamed -> renamed)).isEqualTo("{'number':7}");
        }
        assertThat(update(Price.class, "{'type':'price','cents':9007199254740993.0,'rate':1.10,'id':0}", same -> same))
                .isEqualTo("{'type':'price','cents':9007199254740993,'rate':1.10}");
        assertThat(update(Renamed.class, "{}", renamed -> renamed)).isEqualTo("{'number':0}");
    }

    static class Open {
        private final Map<String, Object> others = new LinkedHashMap<>();

        @JsonAnySetter
        void put(String name, Object value) {
            others.put(name, value);
        }

        @JsonAnyGetter
        Map<String, Object> others() {
            return others;
        }
    }

    @Test
    void anAnySetterOwnsItsMembers() {
        assertThat(update(Open.class, "{'a':1,'b':2}", open -> {
                    open.others().remove("a");
                    return open;
                }))
                .isEqualTo("{'b':2}");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", visible = true)
    @JsonSubTypes({@JsonSubTypes.Type(value = Card.class, name = "card"), @JsonSubTypes.Type(Cash.class)})
    interface Method {}

    record Card(int id) implements Method {}

    record Cash(int id) implements Method {}

    record Wrapped(
            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
            Method a,

            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
            Method b) {}

    @Test
    void onlyTheSameSubtypeGetsTheMembers() {
        String stored = "{'new':1,'type':'card','id':1}";
        assertThat(update(Method.class, stored, _ -> new Card(2))).isEqualTo("{'type':'card','id':2,'new':1}");
        assertThat(update(Method.class, stored, _ -> new Cash(2))).doesNotContain("new", "card");
        assertThat(update(
                        Wrapped.class,
                        "{'a':{'card':{'id':1,'x':1}},'b':['card',{'id':1,'y':2}],'z':3}",
                        _ -> new Wrapped(new Card(2), new Card(3))))
                .isEqualTo("{'a':{'card':{'id':2,'x':1}},'b':['card',{'id':3,'y':2}],'z':3}");
    }

    @JsonDeserialize(builder = Built.Builder.class)
    static final class Built {
        public final int id;

        Built(int id) {
            this.id = id;
        }

        static final class Builder {
            private int id;

            public Builder withId(int id) {
                this.id = id;
                return this;
            }

            public Built build() {
                return new Built(id);
            }
        }
    }

    @Test
    void anObjectFromABuilderKeepsItsMembers() {
        assertThat(update(Built.class, "{'new':1,'id':1}", _ -> new Built(2))).isEqualTo("{'id':2,'new':1}");
    }

    static class Flat {
        @JsonUnwrapped
        public Plain part = new Plain(0);
    }

    record Outer(Flat flat) {}

    @Test
    void anUnwrappedPropertyIsNotTakenForAnUnknownOne() {
        assertThat(update(Outer.class, "{'flat':{'id':1},'new':1}", _ -> new Outer(new Flat())))
                .isEqualTo("{'flat':{'id':0},'new':1}");
    }

    record Any(Object value) {}

    @Test
    void theReplacementIsChecked() {
        assertThatThrownBy(() -> update(Any.class, "{'value':1,'new':1}", _ -> new Any(new Plain(1))))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("at /value");
    }
}
