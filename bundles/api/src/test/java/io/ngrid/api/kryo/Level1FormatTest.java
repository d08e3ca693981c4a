package io.ngrid.api.kryo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Verifies that the level 1 format round-trips every value that it accepts, and rejects the rest with a remedy. */
class Level1FormatTest {
    private static final ClassLoader LOADER = Level1FormatTest.class.getClassLoader();

    enum Color {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "leaf";
            }
        }
    }

    record Line(String article, int count) {}

    record Order(List<Object> lines, Object extra) {}

    static class Job {
        Integer retries = 3;
    }

    static class Document {
        String name = "?";
    }

    static class Invoice extends Document {
        String name = "?";
    }

    static class Basket extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        String owner = "?";
    }

    /** Keeps its elements in a field. */
    static class Pages extends AbstractList<String> {
        private final List<String> pages;

        Pages(List<String> pages) {
            this.pages = pages;
        }

        @Override
        public String get(int index) {
            return pages.get(index);
        }

        @Override
        public int size() {
            return pages.size();
        }
    }

    static class Typed {
        EnumMap<Color, String> map = new EnumMap<>(Color.class);
        EnumSet<Color> set = EnumSet.noneOf(Color.class);
        TreeMap<String, Line[]> lines = new TreeMap<>(Comparator.reverseOrder());
        int[][] grid = {{1}, {}, null};
    }

    static class Failure extends Exception {
        private static final long serialVersionUID = 1L;
    }

    static class FailingConstructor {
        FailingConstructor() {
            throw new IllegalStateException("not today");
        }

        FailingConstructor(int any) {}
    }

    private final Codec<Object> codec = Codecs.kryo(
            LOADER,
            Line.class,
            Order.class,
            Color.class,
            Job.class,
            Invoice.class,
            Basket.class,
            Pages.class,
            Typed.class,
            FailingConstructor.class);

    @SuppressWarnings("unchecked")
    private <T> T roundTrip(T value) {
        byte[] bytes = codec.encode(value, 1);
        assertThat(bytes[0]).isEqualTo((byte) 1);
        assertThat(codec.decode(codec.forKeys().encode(value, 1))).isNotNull();
        return (T) codec.decode(bytes);
    }

    @Test
    void acceptsAllLevel0Samples() {
        Codec<Object> samples = Codecs.kryo(LOADER, Samples.CLASSES);
        Samples.all().forEach((name, sample) -> {
            assertThat(samples.decode(samples.encode(sample, 1))).as(name).isEqualTo(sample);
            assertThat(samples.decode(samples.forKeys().encode(sample, 1)))
                    .as(name)
                    .isEqualTo(sample);
        });
    }

    @Test
    void matchesGoldenBytes() throws IOException {
        Codec<Object> samples = Codecs.kryo(LOADER, Samples.CLASSES);
        Map<String, Object> all = Samples.all();
        List<String[]> golden = Samples.readGoldenFile("level1.txt");
        assertThat(golden).hasSameSizeAs(all.keySet());
        for (String[] line : golden) {
            Object sample = all.get(line[0]);
            assertThat(samples.encode(sample, 1)).as(line[0]).asHexString().isEqualToIgnoringCase(line[1]);
            assertThat(samples.forKeys().encode(sample, 1))
                    .as(line[0])
                    .asHexString()
                    .isEqualToIgnoringCase(line[2]);
            assertThat(samples.decode(HexFormat.of().parseHex(line[1]))).isEqualTo(sample);
            assertThat(samples.decode(HexFormat.of().parseHex(line[2]))).isEqualTo(sample);
        }
    }

    @Test
    void viewsDecodeAsPlainCollections() {
        Map<String, Integer> map = new HashMap<>(Map.of("a", 1));
        List<Object> views = List.of(
                Collections.unmodifiableList(new ArrayList<>(List.of("x"))),
                Collections.synchronizedMap(new TreeMap<>(map)),
                Collections.unmodifiableSortedSet(new TreeSet<>(Set.of("b", "a"))),
                Collections.checkedSet(new HashSet<>(Set.of("a")), String.class),
                new ArrayList<>(List.of(1, 2, 3)).subList(1, 3),
                map.keySet(),
                map.entrySet(),
                new TreeMap<>(map).headMap("b"),
                Stream.of("a", null).toList(),
                Arrays.asList("a", null),
                Collections.nCopies(3, "x"),
                Map.entry("a", 1));
        for (Object view : views) {
            assertThat(roundTrip(view)).as(view.getClass().getName()).isEqualTo(view);
            assertThat(roundTrip(new Order(List.of(view), view))).isEqualTo(new Order(List.of(view), view));
        }
        assertThat(roundTrip(map.values())).containsExactly(1);
    }

    @Test
    void publicCollectionsKeepTheirClass() {
        List<Object> collections = List.of(
                new Vector<>(List.of(1)),
                new CopyOnWriteArrayList<>(List.of(1)),
                new ConcurrentHashMap<>(Map.of(1, 2)),
                new ConcurrentSkipListMap<>(Map.of(1, 2)),
                EnumSet.of(Color.GREEN),
                EnumSet.noneOf(Color.class),
                new EnumMap<>(Map.of(Color.GREEN, 1)),
                new EnumMap<>(Color.class));
        for (Object collection : collections) {
            assertThat(roundTrip(collection)).isEqualTo(collection).hasSameClassAs(collection);
        }
        List<Collection<Integer>> queues = List.of(
                new PriorityQueue<>(List.of(3, 1, 2)),
                new ConcurrentLinkedDeque<>(List.of(1, 2)),
                new LinkedBlockingQueue<>(List.of(1, 2)));
        for (Collection<Integer> queue : queues) {
            assertThat(roundTrip(queue)).hasSameClassAs(queue).containsExactlyElementsOf(queue);
        }
        assertThat(roundTrip(new ArrayBlockingQueue<>(7, false, List.of(1))).remainingCapacity())
                .isEqualTo(6);
    }

    @Test
    void comparatorsArePreservedOrRejected() {
        for (Comparator<String> order : List.of(Comparator.<String>reverseOrder(), String.CASE_INSENSITIVE_ORDER)) {
            TreeSet<String> set = new TreeSet<>(order);
            set.addAll(List.of("a", "B", "c"));
            assertThat(roundTrip(set)).containsExactlyElementsOf(set);
            assertThat(roundTrip(set).comparator()).isSameAs(order);
        }
        TreeSet<String> byLength = new TreeSet<>(Comparator.comparing(String::length));
        assertThatThrownBy(() -> codec.encode(byLength, 1))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("comparator")
                .hasMessageContaining("use the natural order");
    }

    @Test
    void aWrapperThatHidesAComparatorIgnoringCaseIsRejected() {
        TreeMap<String, Integer> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("Accept", 1);
        for (Object wrapper :
                List.of(Collections.unmodifiableMap(headers), Collections.synchronizedSet(headers.keySet()))) {
            assertThatThrownBy(() -> codec.encode(wrapper, 1))
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("letter case");
        }
        assertThat(roundTrip(Collections.unmodifiableSortedMap(headers)).get("accept"))
                .isEqualTo(1);

        TreeMap<String, Integer> days = new TreeMap<>(Comparator.comparing(DayOfWeek::valueOf));
        days.put("MONDAY", 1);
        for (Map<String, Integer> exact : List.of(days, Map.of("a", 1, "A", 2))) {
            assertThat(roundTrip(Collections.unmodifiableMap(exact))).isEqualTo(exact);
        }
    }

    @Test
    void preservesFieldsDespiteDefaultsAndHiding() {
        Job job = new Job();
        job.retries = null;
        assertThat(roundTrip(job).retries).isNull();
        Invoice invoice = new Invoice();
        invoice.name = "I-1";
        ((Document) invoice).name = "D-1";
        assertThat(roundTrip(invoice).name).isEqualTo("I-1");
        assertThat(((Document) roundTrip(invoice)).name).isEqualTo("D-1");
        Basket basket = new Basket();
        basket.owner = "Ann";
        basket.add("bolt");
        assertThat(roundTrip(basket)).containsExactly("bolt");
        assertThat(roundTrip(basket).owner).isEqualTo("Ann");
        assertThat(roundTrip(new Pages(List.of("1", "2")))).containsExactly("1", "2");
        Typed typed = new Typed();
        typed.lines.put("a", new Line[] {new Line("x", 1), null});
        typed.lines.put("b", new Line[0]);
        assertThat(roundTrip(typed)).usingRecursiveComparison().isEqualTo(typed);
        assertThat(roundTrip(typed).lines.firstKey()).isEqualTo("b");
    }

    @Test
    void timesAndLocalesAreLossless() {
        LocalDateTime ambiguous = LocalDateTime.of(2024, 10, 27, 2, 30);
        for (int hours : new int[] {1, 2}) {
            ZonedDateTime time =
                    ZonedDateTime.ofStrict(ambiguous, ZoneOffset.ofHours(hours), ZoneId.of("Europe/Berlin"));
            assertThat(roundTrip(time)).isEqualTo(time);
            assertThat(roundTrip(time).getOffset()).isEqualTo(time.getOffset());
        }
        for (String tag : List.of("zh-Hant-TW", "th-TH-u-nu-thai", "de-DE", "sl-rozaj")) {
            assertThat(roundTrip(Locale.forLanguageTag(tag))).isEqualTo(Locale.forLanguageTag(tag));
        }
    }

    @Test
    void arraysOfKnownClassesNeedNoRegistration() {
        Line bolt = new Line("bolt", 1);
        for (Object[] array : List.of(
                new Line[] {bolt, null}, new Line[][] {{bolt}, null}, new Integer[] {1, null}, new List<?>[] {List.of(1)
                })) {
            assertThat(roundTrip((Object) array))
                    .hasSameClassAs(array)
                    .matches(decoded -> Arrays.deepEquals((Object[]) decoded, array));
        }
        assertThat(roundTrip(new int[][] {{1, 2}, {}})).isDeepEqualTo(new int[][] {{1, 2}, {}});
    }

    @Test
    void rejectsUnsupportedValuesWithRemedy() {
        assertRejected(new Order(List.of(new Order(null, new Samples.Line("x", 1))), null))
                .hasMessageContaining("field lines.extra: class io.ngrid.api.kryo.Samples$Line is not registered")
                .hasMessageEndingWith("add it at the end of the codec's classes: io.ngrid.api.kryo.Samples$Line");
        assertRejected(new Samples.Line[0]).hasMessageEndingWith("Samples$Line");
        assertRejected(new AtomicInteger(1)).hasMessageContaining("use a field of int");
        assertRejected(new WeakHashMap<>()).hasMessageContaining("use java.util.HashMap");
        assertRejected(new IdentityHashMap<>()).hasMessageContaining("use java.util.HashMap");
        assertRejected(new Thread()).hasMessageContaining("is an unsupported JDK class");
        assertRejected((Runnable) () -> {}).hasMessageContaining("lambda");
        assertRejected(new HashMap<>() {}).hasMessageContaining("copy it into a collection of java.util");
        assertRejected(new Properties(new Properties() {
                    private static final long serialVersionUID = 1L;

                    {
                        setProperty("a", "b");
                    }
                }))
                .hasMessageContaining("defaults, such as a");
        assertRejected(new FailingConstructor(1))
                .hasMessageContaining("its constructor fails")
                .hasMessageContaining("not today");
        Object deep = "x";
        for (int i = 0; i < 1_000; i++) {
            deep = Collections.singletonList(deep);
        }
        assertRejected(deep).hasMessageContaining("a cycle, or is nested more than 500 deep");
    }

    private org.assertj.core.api.AbstractThrowableAssert<?, ? extends Throwable> assertRejected(Object value) {
        return assertThatThrownBy(() -> codec.encode(value, 1)).isInstanceOf(CodecException.class);
    }

    @Test
    void deepestObjectDecodesOnSmallStack() throws Exception {
        Object deep = "x";
        for (int i = 0; i < 498; i++) {
            deep = i % 2 == 0 ? new Order(null, deep) : Collections.singletonList(deep);
        }
        byte[] bytes = codec.encode(deep, 1);
        List<Object> read = new CopyOnWriteArrayList<>();
        Thread thread = new Thread(null, () -> read.add(codec.decode(bytes)), "small", 512 << 10);
        thread.start();
        thread.join();
        assertThat(read).hasSize(1);
    }

    /** Counts and lengths are validated against the remaining bytes. */
    @Test
    void doesNotAllocateForImpossibleCount() {
        Codec<Object> samples = Codecs.kryo(LOADER, Samples.CLASSES);
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (int number = 2; number < 112; number++) {
            for (String count : List.of("feffffff07", "7effffff0f", "ffffffff0f", "beffffff0f")) {
                byte[] rest = HexFormat.of().parseHex(count + "0102030405060708");
                byte[] first = new byte[rest.length + 1];
                first[0] = (byte) number;
                System.arraycopy(rest, 0, first, 1, rest.length);
                byte[] second = new byte[first.length + 1];
                second[0] = 1;
                System.arraycopy(first, 0, second, 1, first.length);
                for (byte[] bytes : List.of(first, second)) {
                    long before = thread.getCurrentThreadAllocatedBytes();
                    try {
                        samples.decode(bytes);
                    } catch (CodecException expected) {
                        assertThat(expected).hasMessageContaining("cannot be decoded");
                    }
                    assertThat(thread.getCurrentThreadAllocatedBytes() - before)
                            .as("%s", HexFormat.of().formatHex(bytes))
                            .isLessThan(32 << 20);
                }
            }
        }
    }

    /** In both formats, corrupt bytes must either be rejected or decode to some other value. */
    @Test
    void corruptBytesCauseCodecException() {
        Codec<Object> samples = Codecs.kryo(LOADER, Samples.CLASSES);
        Random random = new Random(7);
        int rejected = 0;
        for (Object sample : Samples.all().values()) {
            for (int i = 0; i < 100; i++) {
                byte[] bytes = samples.encode(sample, i % 2);
                for (int faults = random.nextInt(3); faults >= 0; faults--) {
                    bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? 0xFF : random.nextInt());
                }
                try {
                    samples.decode(i % 5 == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)) : bytes);
                } catch (CodecException e) {
                    rejected++;
                }
            }
        }
        assertThat(rejected).isGreaterThan(500);
    }

    record Image(String name, byte[] pixels) {}

    /** Kryo stores the length plus one, which exceeds the remaining bytes when the array comes last. */
    @Test
    void largeArraysRoundTripInAnyPosition() {
        Codec<Object> images = Codecs.kryo(getClass().getClassLoader(), Image.class);
        for (int level = 0; level <= 1; level++) {
            for (int length : new int[] {(1 << 20) - 1, 1 << 20, (1 << 20) + 1, 5 << 20}) {
                byte[] pixels = new byte[length];
                assertThat((byte[]) images.decode(images.encode(pixels, level))).hasSize(length);
                Image decoded = (Image) images.decode(images.encode(new Image("x", pixels), level));
                assertThat(decoded.pixels()).hasSize(length);
            }
        }
        assertThat((int[]) images.decode(images.encode(new int[2 << 20], 1))).hasSize(2 << 20);
        assertThat((boolean[]) images.decode(images.encode(new boolean[2 << 20], 1)))
                .hasSize(2 << 20);
    }

    static class Parent {
        byte[] attachment = new byte[1 << 20];
        List<Object> children = new ArrayList<>();
    }

    enum Operation {
        ADD {},
        SUBTRACT {}
    }

    static class CustomException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Test
    void rejectsCycleWithLargeFieldWithoutExhaustingMemory() {
        Codec<Object> parents = Codecs.kryo(getClass().getClassLoader(), Parent.class);
        Parent parent = new Parent();
        parent.children.add(parent);
        assertThatThrownBy(() -> parents.encode(parent, 1))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("contains a cycle");
    }

    @Test
    void suggestsUsableRemedyForEnumBodyAndException() {
        Codec<Object> none = Codecs.kryo(getClass().getClassLoader());
        assertThatThrownBy(() -> none.encode(Operation.ADD, 1))
                .hasMessageEndingWith("classes: " + Operation.class.getName());
        Codec<Object> operations = Codecs.kryo(getClass().getClassLoader(), Operation.class);
        assertThat(operations.decode(operations.encode(Operation.ADD, 1))).isEqualTo(Operation.ADD);
        assertThatThrownBy(() -> none.encode(new CustomException(), 1))
                .hasMessageContaining("does not extend a JDK class");
    }

    static class FirstBase {
        private String name = "-";
    }

    static class FirstItem extends FirstBase {
        int count = 1;
    }

    static class LaterBase {
        private String name = "-";
    }

    static class LaterItem extends LaterBase {
        private String name = "new";
        int count = 1;
    }

    /** A class and its superclass may each gain a field that the other already declares. */
    @Test
    void newSubclassFieldIsNotConfusedWithInheritedOne() {
        Codec<Object> first = Codecs.kryo(getClass().getClassLoader(), FirstItem.class);
        Codec<Object> later = Codecs.kryo(getClass().getClassLoader(), LaterItem.class);
        FirstItem ann = new FirstItem();
        ((FirstBase) ann).name = "Ann";
        LaterItem read = (LaterItem) later.decode(first.encode(ann, 1));
        assertThat(((LaterBase) read).name).isEqualTo("Ann");
        assertThat(read.name).isEqualTo("new");
        ((LaterBase) read).name = "Bob";
        assertThat(((FirstBase) first.decode(later.encode(read, 1))).name).isEqualTo("Bob");
    }
}
