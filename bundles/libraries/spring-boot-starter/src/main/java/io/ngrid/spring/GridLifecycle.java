package io.ngrid.spring;

import io.ngrid.api.Grid;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.node.remote.RemoteGrid;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.view.HealthCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Creates the declared objects when the context starts, starts the jobs when the application is ready, and drains them before any bean is
 * closed. It can start again, because Spring pauses the contexts of tests.
 */
final class GridLifecycle
        implements SmartLifecycle, SmartInitializingSingleton, DisposableBean, ApplicationListener<ApplicationEvent> {
    /**
     * Spring Boot completes the running web requests at 1024 below the default, and stops the server at 2048 below it. Those requests may wait
     * for a worker. Camel and the executors, which a handler may use, stop later.
     */
    private static final int PHASE = DEFAULT_PHASE - 1536;

    private final Grid grid;
    private final List<Declaration<?>> declarations;
    private final Jobs source;
    private final ApplicationContext context;
    private final Queue<Runnable> stops = new ConcurrentLinkedQueue<>();
    private final Object lock = new Object();
    private volatile List<Jobs.Job> jobs = List.of();
    private volatile @Nullable Steps steps;
    private volatile boolean closing;
    private volatile boolean declaredBeforeStop;
    private boolean ready; // guarded by lock

    GridLifecycle(Grid grid, List<Declaration<?>> declarations, Jobs source, ApplicationContext context) {
        this.grid = grid;
        this.declarations = declarations;
        this.source = source;
        this.context = context;
    }

    @Override
    public void afterSingletonsInstantiated() {
        jobs = source.all();
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public boolean isRunning() {
        return steps != null;
    }

    @Override
    public void start() {
        synchronized (lock) {
            Steps started = Steps.start(grid);
            declarations.forEach(declared -> started.add(declared.section(), () -> declared.create(grid)));
            jobs.forEach(job -> started.add(job.section(), job.prepare()));
            steps = started;
            if (ready) {
                startJobs(started);
            }
            started.runDue();
        }
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        // The events of a child context, such as that of Actuator's port, arrive here too.
        if (event instanceof ContextClosedEvent closed) {
            closing |= context.equals(closed.getApplicationContext());
        } else if (event instanceof ApplicationReadyEvent started && context.equals(started.getApplicationContext())) {
            becomeReady();
        } else if (event instanceof ContextRefreshedEvent refreshed
                && context.equals(refreshed.getApplicationContext())
                && !context.containsLocalBean("springApplicationArguments")) {
            becomeReady(); // no SpringApplication runs this context, so no other event follows
        }
    }

    private void becomeReady() {
        synchronized (lock) {
            Steps current = steps;
            if (!ready && current != null) {
                startJobs(current);
                current.runDue();
            }
            ready = true;
        }
    }

    private void startJobs(Steps current) {
        List<Jobs.Job> enabled = jobs.stream().filter(Jobs.Job::isEnabled).toList();
        enabled.forEach(
                job -> current.add(job.section(), () -> stops.add(job.start().apply(current))));
        if (!enabled.isEmpty()) {
            // All other threads of NGrid are daemons, so an application without a web server would end here.
            Semaphore stopped = new Semaphore(0);
            Thread keepAlive = Threads.daemon("ngrid-spring-keep-alive", stopped::acquireUninterruptibly);
            keepAlive.setDaemon(false);
            keepAlive.start();
            stops.add(stopped::release);
        }
    }

    /** It blocks instead of using Spring's callback, whose timeout could be shorter than a grace period. */
    @Override
    public void stop() {
        synchronized (lock) {
            Steps current = steps;
            declaredBeforeStop = hasDeclared();
            steps = null;
            if (current != null) {
                current.close();
            }
            List<Runnable> actions = new ArrayList<>(stops);
            stops.clear();
            if (closing && context.getBeanNamesForType(Grid.class).length > 0) { // otherwise a parent owns it
                actions.addAll(stopsOfAllJobs());
            }
            // Concurrently, so that the grace periods overlap.
            List<Thread> threads = actions.stream()
                    .map(action -> Threads.daemon("ngrid-spring-drain", action))
                    .toList();
            threads.forEach(Thread::start);
            threads.forEach(Uninterruptibly::join);
        }
    }

    /** The application may have started workers and singletons itself. */
    private List<Runnable> stopsOfAllJobs() {
        return switch (grid) {
            case ListenerHost node -> List.of(() -> node.workers().close(_ -> true), node::stopSingletons);
            case RemoteGrid client -> List.of(() -> client.workers().close(_ -> true), client::stopSingletons);
            default -> List.of();
        };
    }

    /** Spring does not stop this bean if a listener fails the refresh. */
    @Override
    public void destroy() {
        if (isRunning()) {
            stop();
        }
    }

    /** Whether no declaration waits for the cluster. It stays true after a stop, so that the outbox sends its last rows. */
    boolean hasDeclared() {
        Steps current = steps;
        return current == null ? declaredBeforeStop : current.waiting().isEmpty();
    }

    /** A refusal does not fail the check, because it affects all instances alike, and the rest of the application works. */
    HealthCheck check() {
        Steps current = steps;
        if (current == null) {
            return new HealthCheck(false, "declarations", "stopped");
        }
        List<String> waiting = current.waiting();
        List<String> refused = current.refused();
        String summary = refused.isEmpty() ? "in effect" : "refused, see the log: " + String.join(", ", refused);
        return new HealthCheck(
                waiting.isEmpty(),
                "declarations",
                waiting.isEmpty() ? summary : "waiting for the cluster: " + String.join(", ", waiting));
    }
}
