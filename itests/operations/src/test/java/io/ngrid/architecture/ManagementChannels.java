package io.ngrid.architecture;

import static org.awaitility.Awaitility.await;

import io.ngrid.api.ClientGateway;
import io.ngrid.console.WebConsole;
import io.ngrid.console.auth.OriginPolicy;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Response;
import io.ngrid.management.osgi.ManagementComponent;
import io.ngrid.management.service.ManagementService;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.view.Actor;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.DynamicMBean;
import javax.management.JMException;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.security.auth.Subject;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.impl.action.command.DefaultActionPreparator;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/**
 * The real commands, MBeans and HTTP routes of a node, without a container. Commands and routes check roles themselves. For MBeans, this
 * class applies the shipped access lists in Karaf's place.
 */
final class ManagementChannels implements AutoCloseable {
    enum Outcome {
        DONE,
        FAILED,
        FORBIDDEN
    }

    private record RolePrincipal(String getName) implements Principal {}

    private static final Path ETC = Path.of("../../features/src/main/etc");

    private final ManagementService service;
    private final WebConsole console;
    private final ManagementComponent jmx;
    private final Map<String, DynamicMBean> beans = new ConcurrentHashMap<>();
    private final Map<String, Class<?>> commands = new TreeMap<>();

    ManagementChannels(NodeAdmin view, ClientGateway gateway) throws IOException, ClassNotFoundException {
        service = new ManagementService(view);
        service.addGateway(gateway, "");
        console = new WebConsole(
                () -> Optional.of(service),
                (user, password, address) -> Optional.of(Set.of(user)),
                new OriginPolicy(name -> null));
        jmx = new ManagementComponent(service, fake(BundleContext.class, (self, method, args) -> {
            return fake(ServiceRegistration.class, (registration, unregister, none) -> null);
        }));
        jmx.bindServer(fake(MBeanServer.class, (self, method, args) -> {
            if (method.getName().equals("registerMBean")) {
                addBean((ObjectName) args[1], args[0]);
            }
            return null;
        }));
        jmx.activate();
        await().until(() -> beans.keySet()
                .containsAll(List.of(
                        "Node",
                        "Cluster",
                        "Queue",
                        "Queue(paused)",
                        "Topic",
                        "Topic(unused)",
                        "Map",
                        "Map(empty)",
                        "Gateway(fake)")));
        try (Stream<Path> sources =
                Files.list(Path.of("../../bundles/operations/shell/src/main/java/io/ngrid/shell"))) {
            for (Path source : sources.filter(file -> file.toString().endsWith("Command.java"))
                    .toList()) {
                Class<?> type = Class.forName(
                        "io.ngrid.shell." + source.getFileName().toString().replace(".java", ""));
                if (type.isAnnotationPresent(Command.class)) {
                    commands.put(type.getAnnotation(Command.class).name(), type);
                }
            }
        }
    }

    private void addBean(ObjectName name, Object bean) {
        String object = Objects.requireNonNullElse(name.getKeyProperty("name"), "");
        beans.put(name.getKeyProperty("type") + (object.length() > 1 ? "(" + object + ")" : ""), (DynamicMBean) bean);
    }

    /** The names of all operations. The console's tests compare the manual's routes with the real ones. */
    Set<String> operations() throws IOException {
        Set<String> names = new TreeSet<>(commands.keySet());
        beans.forEach((bean, instance) -> Stream.of(instance.getMBeanInfo().getOperations())
                .forEach(operation -> names.add(operation(bean + "." + operation.getName()))));
        Pattern.compile("(?m)^\\| `((?:GET|POST) [^`]+)` \\|")
                .matcher(Files.readString(Path.of("../../docs/reference/http-api.md")))
                .results()
                .forEach(row -> names.add(row.group(1)));
        return names;
    }

    /** Returns an MBean by its type, which is followed by its name in parentheses unless that is one letter. */
    DynamicMBean bean(String name) {
        return Objects.requireNonNull(beans.get(name), name);
    }

    /** The name of the operation in a call. */
    static String operation(String call) {
        return call.replaceFirst("^((GET |POST )?\\S+).*", "$1").replaceFirst("\\(.*\\)", "");
    }

    /**
     * Makes a call as a user with these roles, of which the last is the highest. SEARCH stands for a completed search of the dead letters of
     * {@code q}, and CAUSE for their cause. PREVIEW stands for the confirmation of all policy changes.
     */
    Outcome call(List<String> roles, List<String> words) throws Exception {
        if (words.stream().anyMatch(word -> word.contains("PREVIEW"))) {
            String code = PolicyOperations.Change.confirmation(
                    service.policies(new Actor("planner", Actor.Channel.SHELL)).preview("*"));
            return dispatch(
                    roles,
                    words.stream().map(word -> word.replace("PREVIEW", code)).toList());
        }
        if (words.stream().noneMatch(word -> word.contains("SEARCH") || word.contains("CAUSE"))) {
            return dispatch(roles, words);
        }
        SearchOperations searches = service.searches(new Actor("searcher", Actor.Channel.SHELL));
        String id = searches.start(new SearchOperations.Query("q", Set.of(ElementGroup.DEAD), "", Set.of(), ""))
                .id();
        searches.status(id, Timeouts.HANG);
        String cause = SearchFormat.id(searches.causes(id).get(0));
        Outcome outcome = dispatch(
                roles,
                words.stream()
                        .map(word -> word.replace("SEARCH", id).replace("CAUSE", cause))
                        .toList());
        searches.status(id, Timeouts.HANG); // an HTTP request only starts a change
        return outcome;
    }

    private Outcome dispatch(List<String> roles, List<String> words) throws Exception {
        String first = words.get(0);
        List<String> rest = words.subList(1, words.size());
        if (first.equals("GET") || first.equals("POST")) {
            return request(roles.isEmpty() ? "nobody" : roles.get(roles.size() - 1), first, rest);
        }
        return first.contains(".") ? invoke(roles, first, rest) : execute(roles, first, rest);
    }

    private Outcome request(String user, String method, List<String> words) {
        String parameters = String.join("&", words.subList(1, words.size()));
        boolean get = method.equals("GET");
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("Host", "localhost");
        headers.put("Content-Type", "application/x-www-form-urlencoded");
        headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(utf8(user + ":password")));
        Response response = console.handle(new Request(
                method,
                "/api/" + words.get(0),
                get ? parameters : "",
                false,
                "127.0.0.1",
                headers::get,
                () -> new ByteArrayInputStream(utf8(get ? "" : parameters))));
        return switch (response.status()) {
            case 200 -> Outcome.DONE;
            case 403 -> Outcome.FORBIDDEN;
            default -> Outcome.FAILED;
        };
    }

    private Outcome invoke(List<String> roles, String name, List<String> words) throws IOException {
        String[] parts = name.split("\\.", 2);
        Properties list = new Properties();
        try (Reader in = Files.newBufferedReader(ETC.resolve("jmx.acl.io.ngrid." + operation(parts[0]) + ".cfg"))) {
            list.load(in);
        }
        if (!roles.contains(Objects.requireNonNull(list.getProperty(parts[1]), name + " is in no access list"))) {
            return Outcome.FORBIDDEN;
        }
        DynamicMBean bean = Objects.requireNonNull(beans.get(parts[0]));
        MBeanOperationInfo operation = Stream.of(bean.getMBeanInfo().getOperations())
                .filter(each -> each.getName().equals(parts[1]) && each.getSignature().length == words.size())
                .findFirst()
                .orElseThrow();
        String[] types = Stream.of(operation.getSignature())
                .map(MBeanParameterInfo::getType)
                .toArray(String[]::new);
        Object[] arguments = new Object[types.length];
        Arrays.setAll(arguments, i -> switch (types[i]) {
            case "long" -> Long.valueOf(words.get(i));
            case "int" -> Integer.valueOf(words.get(i));
            case "boolean" -> Boolean.valueOf(words.get(i));
            default -> words.get(i);
        });
        try {
            bean.invoke(parts[1], arguments, types);
            return Outcome.DONE;
        } catch (JMException | RuntimeException e) {
            return Outcome.FAILED;
        }
    }

    private Outcome execute(List<String> roles, String name, List<String> words) throws Exception {
        Action command = (Action)
                Objects.requireNonNull(commands.get(name)).getConstructor().newInstance();
        Session session = fake(Session.class, (self, method, args) -> null);
        BundleContext context = fake(
                BundleContext.class,
                (self, method, args) -> method.getName().equals("getBundles") ? new Bundle[0] : null);
        Map<Class<?>, Object> services = Map.of(
                Session.class, session,
                Management.class, service,
                BundleContext.class, context);
        for (Class<?> type = command.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (services.containsKey(field.getType())) {
                    field.setAccessible(true);
                    field.set(command, services.get(field.getType()));
                }
            }
        }
        new DefaultActionPreparator().prepare(command, session, new ArrayList<>(words));
        Subject user = new Subject();
        roles.forEach(role -> user.getPrincipals().add(new RolePrincipal(role)));
        PrintStream out = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        try {
            Subject.doAs(user, (PrivilegedExceptionAction<Object>) command::execute);
            return Outcome.DONE;
        } catch (SecurityException e) {
            return Outcome.FORBIDDEN;
        } catch (PrivilegedActionException e) {
            return Outcome.FAILED;
        } finally {
            System.setOut(out);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    @Override
    public void close() {
        jmx.deactivate();
        service.close();
    }
}
