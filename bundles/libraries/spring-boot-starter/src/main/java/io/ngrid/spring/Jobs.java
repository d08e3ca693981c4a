package io.ngrid.spring;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Grid;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SharedTopic;
import io.ngrid.node.schedule.Definition;
import io.ngrid.node.schedule.ScheduleFile;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.runtime.worker.BatchLimits;
import io.ngrid.runtime.worker.ListenerProxies;
import io.ngrid.spi.settings.ListenerSettings;
import io.ngrid.spi.settings.SingletonSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;

/** Turns the properties of workers, singletons and schedules into jobs that can be started. */
final class Jobs {
    private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);

    /**
     * @param prepare what must exist in the cluster before the application publishes
     * @param start starts the work, and returns the action that ends it
     */
    record Job(Section section, Runnable prepare, Function<Steps, Runnable> start) {
        boolean isEnabled() {
            return section.flag(Group.ENABLED, true);
        }
    }

    private final Grid grid;
    private final DeclaredBeans beans;
    private final GridProperties properties;
    private final List<Declaration<?>> declarations;
    private final ApplicationContext context;

    Jobs(Grid grid, DeclaredBeans beans, ApplicationContext context) {
        this.grid = grid;
        this.beans = beans;
        this.properties = beans.properties();
        this.declarations = beans.declarations();
        this.context = context;
    }

    /** Creates the beans of the jobs, even lazy ones, and throws a {@link ConfigurationException} for a wrong property. */
    List<Job> all() {
        declarations.forEach(beans::handle); // a wrong codec fails the start, even if its bean is lazy or mocked
        List<Job> jobs = new ArrayList<>();
        properties.sections(Group.WORKER).forEach(section -> jobs.add(worker(section)));
        properties.sections(Group.SINGLETON).forEach(section -> jobs.add(singleton(section)));
        properties.sections(Group.SCHEDULE).forEach(section -> jobs.add(schedule(section)));
        context.getBeanProvider(AmqpPort.class).ifAvailable(port -> jobs.add(port.job()));
        logUnused(Group.WORKER, QueueListener.class, "ngrid.worker.{}.queue");
        logUnused(Group.SINGLETON, ClusterSingleton.class, "ngrid.singleton.{}.name");
        return jobs;
    }

    private void logUnused(Group group, Class<?> type, String property) {
        Stream.of(context.getBeanNamesForType(type))
                .filter(name -> properties.sections(group).stream().noneMatch(new Section(group, name)::isSameAs))
                .filter(name -> !name.startsWith("scopedTarget."))
                .forEach(
                        name -> LOG.info("NGrid does not start the bean {}; to start it, set " + property, name, name));
    }

    private Job worker(Section section) {
        ListenerSettings settings = section.read(values -> ListenerSettings.of(values, section.toString()));
        Supplier<QueueListener<Object>> listener = ifEnabled(section, () -> listener(section, settings));
        ListenerSettings.Topic wanted = settings.topic();
        if (wanted == null) {
            DistributedQueue<?> queue = queue(section, Objects.requireNonNull(settings.queue()));
            return new Job(section, () -> {}, steps -> queue.consume(settings.consumer(), listener.get())::close);
        }
        Declaration<?> topic = Declaration.find(declarations, Group.TOPIC, wanted.name())
                .orElseThrow(() -> undeclared(section, ListenerSettings.TOPIC, Group.TOPIC, wanted.name()));
        SharedTopic<?> handle = (SharedTopic<?>) beans.handle(topic);
        return new Subscriber(section, grid, handle, topic.codec(0), settings, listener).job();
    }

    /** Creates the bean of a job now, so that an error fails the start. A job that is turned off needs none. */
    private static <T> Supplier<T> ifEnabled(Section section, Supplier<T> lookup) {
        if (!section.flag(Group.ENABLED, true)) {
            return lookup;
        }
        T bean = lookup.get();
        return () -> bean;
    }

    private QueueListener<Object> listener(Section section, ListenerSettings settings) {
        @SuppressWarnings("unchecked")
        QueueListener<Object> bean = bean(section, QueueListener.class);
        // The worker makes most of these checks too, but it starts only later.
        String source = section.toString();
        ListenerAdvice.requireSynchronous(bean, source);
        var _ = ListenerProxies.resolve(bean, source);
        var _ = BatchLimits.of(settings.consumer(), bean, source);
        ListenerSettings.Topic topic = settings.topic();
        if (topic != null && topic.subscription() == null) {
            ListenerProxies.requireProxied(bean, "onMissed", source);
        }
        return bean;
    }

    /** A dead-letter queue needs no declaration, because it has the codec of its queue. */
    private DistributedQueue<?> queue(Section section, String name) {
        return Declaration.find(declarations, Group.QUEUE, name)
                .<DistributedQueue<?>>map(queue -> (DistributedQueue<?>) beans.handle(queue))
                .or(() -> declarations.stream()
                        .filter(each -> each.settings() instanceof QueueSettings queue
                                && name.equals(Objects.requireNonNullElse(
                                        queue.deliveries().deadLetters(), queue.name() + ".dlq")))
                        .findFirst()
                        .map(source -> grid.queue(name, source.codec(0))))
                .orElseThrow(() -> undeclared(section, ListenerSettings.QUEUE, Group.QUEUE, name));
    }

    private static ConfigurationException undeclared(Section section, String key, Group kind, String name) {
        Section declaration = new Section(kind, name);
        return section.error(
                key,
                "= " + name + " is not a declared " + kind.word() + "; correct the name, or set " + declaration
                        + ".codec");
    }

    private Job singleton(Section section) {
        SingletonSettings settings = section.read(values -> SingletonSettings.of(values, section.toString()));
        Supplier<ClusterSingleton> bean = ifEnabled(section, () -> bean(section, ClusterSingleton.class));
        return new Job(
                section,
                () -> {},
                steps ->
                        grid.singleton(settings.name(), settings.lease(), settings.shutdownGrace(), bean.get())::close);
    }

    private Job schedule(Section section) {
        Definition definition = section.readFile(ScheduleFile::read);
        return new Job(
                section,
                () -> {},
                steps -> ((Scheduler.Host) grid).scheduler().register(definition, section.toString(), false)::close);
    }

    private <T> T bean(Section section, Class<T> type) {
        // The type of a lazy bean is only that of its method until the bean exists.
        List<String> matches = Stream.of(context.getBeanNamesForType(Object.class))
                .filter(name -> section.isSameAs(new Section(section.group(), name)))
                .filter(name -> type.isInstance(context.getBean(name)))
                .toList();
        if (matches.size() != 1) {
            List<String> names = List.of(context.getBeanNamesForType(type));
            throw new ConfigurationException(section + " must name exactly one bean of the type " + type.getName()
                    + "; the application has " + (names.isEmpty() ? "none" : String.join(", ", names)));
        }
        return context.getBean(matches.getFirst(), type);
    }
}
