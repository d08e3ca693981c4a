package io.ngrid.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The codec has the results of the JDK's strict coders, and the cost of the methods of String. */
class StringCodecTest {
    private static final Codec<String> CODEC = Codecs.string();

    @Test
    void encodesLikeAStrictEncoder() {
        List<String> characters = IntStream.of('?', 0xE4, 0xD7FF, 0xD800, 0xDBFF, 0xDC00, 0xDFFF, 0xE000, 0xFFFD)
                .mapToObj(Character::toString)
                .toList();
        for (String text : sequences(characters)) {
            try {
                ByteBuffer expected = UTF_8.newEncoder().encode(CharBuffer.wrap(text));
                assertThat(ByteBuffer.wrap(CODEC.encode(text))).isEqualTo(expected);
            } catch (CharacterCodingException e) {
                assertThatThrownBy(() -> CODEC.encode(text))
                        .isInstanceOf(CodecException.class)
                        .hasMessage("the string contains an unpaired surrogate and cannot be encoded as UTF-8")
                        .hasCause(e);
            }
        }
    }

    @Test
    void decodesLikeAStrictDecoder() {
        for (String hex : sequences(List.of("3f", "80", "a0", "c0", "c3", "e0", "ed", "f0", "f4", "efbfbd"))) {
            byte[] bytes = HexFormat.of().parseHex(hex);
            try {
                String expected =
                        UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
                assertThat(CODEC.decode(bytes)).isEqualTo(expected);
            } catch (CharacterCodingException e) {
                assertThatThrownBy(() -> CODEC.decode(bytes))
                        .isInstanceOf(CodecException.class)
                        .hasMessage(bytes.length + " bytes are not valid UTF-8: " + e.getMessage());
            }
        }
    }

    @Test
    void allocatesNoMoreThanTheMethodsOfString() {
        for (int codePoint : List.of(0x3F, 0xE4, 0x65E5, 0x1F600)) {
            String text = ("a" + Character.toString(codePoint)).repeat(50_000);
            byte[] bytes = text.getBytes(UTF_8);

            assertThat(allocated(() -> CODEC.encode(text))).isLessThan(allocated(() -> text.getBytes(UTF_8)) + 1_000);
            assertThat(allocated(() -> CODEC.decode(bytes)))
                    .isLessThan(allocated(() -> new String(bytes, UTF_8)) + 1_000);
        }
    }

    /** All concatenations of up to four parts. */
    private static List<String> sequences(List<String> parts) {
        List<String> all = new ArrayList<>();
        List<String> longest = List.of("");
        for (int length = 0; length <= 4; length++) {
            all.addAll(longest);
            longest = longest.stream()
                    .flatMap(start -> parts.stream().map(start::concat))
                    .toList();
        }
        return all;
    }

    private static long allocated(Supplier<Object> call) {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(call.get()).isNotNull(); // loads the classes
        long before = thread.getCurrentThreadAllocatedBytes();
        Object result = call.get();
        long allocated = thread.getCurrentThreadAllocatedBytes() - before;
        assertThat(result).isNotNull();
        return allocated;
    }
}
