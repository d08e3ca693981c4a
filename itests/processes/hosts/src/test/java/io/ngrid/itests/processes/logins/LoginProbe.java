package io.ngrid.itests.processes.logins;

import java.security.Principal;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.IntSupplier;
import javax.security.auth.Subject;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/** Shell commands that print the current login in angle brackets. */
@Component(
        service = LoginProbe.class,
        immediate = true,
        property = {
            "osgi.command.scope=probe",
            "osgi.command.function=who",
            "osgi.command.function=thread",
            "osgi.command.function=pool",
            "osgi.command.function=publish",
            "osgi.command.function=call"
        })
public final class LoginProbe {
    /** Its thread is created by the first user who needs it. */
    private final ExecutorService shared = Executors.newSingleThreadExecutor();

    private final BundleContext context;

    @Activate
    public LoginProbe(BundleContext context) {
        this.context = context;
    }

    @Deactivate
    void close() {
        shared.close();
    }

    public void who() {
        System.out.println(login());
    }

    public void thread() throws Exception {
        FutureTask<String> task = new FutureTask<>(LoginProbe::login);
        new Thread(task).start();
        System.out.println(task.get());
    }

    public void pool() throws Exception {
        System.out.println(shared.submit(LoginProbe::login).get());
    }

    /** Registers a service for Karaf's service guard. */
    public void publish() {
        context.registerService(IntSupplier.class, new Answer(), new Hashtable<>(Map.of("guarded", true)));
    }

    public static class Answer implements IntSupplier {
        @Override
        public int getAsInt() {
            return 42;
        }
    }

    /** Calls that service directly, and then from the shared pool. The guard hides the original from all bundles but the system's and its own. */
    public void call() throws Exception {
        String proxy = "(.org.apache.karaf.service.guard.impl.GuardProxyCatalog=true)";
        for (ServiceReference<IntSupplier> reference : context.getServiceReferences(IntSupplier.class, proxy)) {
            Callable<String> call = () -> {
                try {
                    return "" + context.getService(reference).getAsInt();
                } catch (SecurityException _) {
                    return "refused";
                }
            };
            System.out.println("<" + call.call() + "," + shared.submit(call).get() + ">");
        }
    }

    private static String login() {
        Subject user = Subject.current();
        return user == null
                ? "<none>"
                : user.getPrincipals().stream()
                        .filter(principal ->
                                principal.getClass().getSimpleName().equals("UserPrincipal"))
                        .map(Principal::getName)
                        .map(name -> "<" + name + ">")
                        .findFirst()
                        .orElseThrow();
    }
}
