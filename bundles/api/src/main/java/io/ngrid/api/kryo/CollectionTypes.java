package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Output;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.function.Function;

/**
 * Registers the public collections and maps of java.util and java.util.concurrent. The registration order is part of
 * the format: only append.
 */
final class CollectionTypes {
    private final Level1Types types;

    private CollectionTypes(Level1Types types) {
        this.types = types;
    }

    /**
     * Registers all collection types.
     *
     * @param keys whether equal collections must encode to identical bytes
     */
    static void register(Level1Types types, boolean keys) {
        CollectionTypes all = new CollectionTypes(types);
        all.collection(java.util.ArrayList.class, list -> list);
        all.collection(LinkedList.class, LinkedList::new);
        all.collection(Vector.class, Vector::new);
        all.collection(Stack.class, list -> {
            Stack<Object> stack = new Stack<>();
            stack.addAll(list);
            return stack;
        });
        all.collection(CopyOnWriteArrayList.class, CopyOnWriteArrayList::new);
        all.collection(CopyOnWriteArraySet.class, CopyOnWriteArraySet::new);
        all.collection(ArrayDeque.class, ArrayDeque::new);
        all.collection(ConcurrentLinkedQueue.class, ConcurrentLinkedQueue::new);
        all.collection(ConcurrentLinkedDeque.class, ConcurrentLinkedDeque::new);
        all.collection(LinkedTransferQueue.class, LinkedTransferQueue::new);
        all.collection(SynchronousQueue.class, list -> new SynchronousQueue<>()); // always empty
        all.collection(DelayQueue.class, CollectionTypes::delayed);
        all.collection(HashSet.class, HashSet::new);
        types.add(LinkedHashSet.class, new ElementsSerializer(LinkedHashSet::new, keys));
        all.collection(ConcurrentHashMap.KeySetView.class, list -> {
            Collection<Object> set = ConcurrentHashMap.newKeySet();
            set.addAll(list);
            return set;
        });
        types.add(EnumSet.class, new EnumSerializers.EnumSetSerializer());
        types.add(TreeSet.class, new SortedSerializer(TreeSet::new));
        types.add(ConcurrentSkipListSet.class, new SortedSerializer(ConcurrentSkipListSet::new));
        types.add(PriorityQueue.class, new SortedSerializer(PriorityQueue::new));
        types.add(
                PriorityBlockingQueue.class,
                new SortedSerializer(comparator -> new PriorityBlockingQueue<>(11, comparator)));
        types.add(ArrayBlockingQueue.class, BoundedQueueSerializer.array(ArrayBlockingQueue::new));
        types.add(LinkedBlockingQueue.class, BoundedQueueSerializer.linked(LinkedBlockingQueue::new));
        types.add(LinkedBlockingDeque.class, BoundedQueueSerializer.linked(LinkedBlockingDeque::new));
        types.add(HashMap.class, new EntriesSerializer(HashMap::new, false));
        types.add(LinkedHashMap.class, new EntriesSerializer(LinkedHashMap::new, keys));
        types.add(Hashtable.class, new EntriesSerializer(Hashtable::new, false));
        types.add(Properties.class, new PropertiesSerializer());
        types.add(ConcurrentHashMap.class, new EntriesSerializer(ConcurrentHashMap::new, false));
        types.add(EnumMap.class, new EnumSerializers.EnumMapSerializer());
        types.add(TreeMap.class, new SortedSerializer((Comparator<Object> comparator) -> new TreeMap<>(comparator)));
        types.add(
                ConcurrentSkipListMap.class,
                new SortedSerializer((Comparator<Object> comparator) -> new ConcurrentSkipListMap<>(comparator)));
    }

    private void collection(Class<?> type, Function<List<Object>, Collection<Object>> factory) {
        types.add(type, new ElementsSerializer(factory, false));
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the elements came from a DelayQueue
    private static Collection<Object> delayed(List<Object> elements) {
        DelayQueue<Delayed> queue = new DelayQueue<>();
        elements.forEach(element -> queue.add((Delayed) element));
        return (Collection) queue;
    }

    /** Rejects Properties with defaults, which would be indistinguishable from entries after decoding. */
    private static final class PropertiesSerializer extends com.esotericsoftware.kryo.Serializer<Properties> {
        @Override
        public void write(Kryo kryo, Output output, Properties properties) {
            for (String name : properties.stringPropertyNames()) {
                if (!properties.containsKey(name)) {
                    throw new UnsupportedValueException("java.util.Properties with defaults, such as " + name
                            + "; copy all entries into one object");
                }
            }
            EntriesSerializer.write(kryo, output, properties, false);
        }

        @Override
        @SuppressWarnings("rawtypes") // inherited signature
        public Properties read(Kryo kryo, com.esotericsoftware.kryo.io.Input input, Class type) {
            return EntriesSerializer.read(kryo, input, new Properties());
        }
    }
}
