package io.ngrid.console.auth;

import io.ngrid.api.Printable;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.Request;
import io.ngrid.spi.login.Loopback;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides from where requests are accepted, before any login. */
public final class OriginPolicy {
    private static final String REMOTE = "ngrid.console.remote";
    private static final String HOSTS = "ngrid.console.hosts";
    private static final Pattern PORT = Pattern.compile(":[0-9]*$");
    private static final Pattern LOCAL_NAME_OR_ADDRESS =
            Pattern.compile("localhost|[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-f:.]+]");

    private final Function<String, @Nullable String> properties;

    /** Creates a policy that reads its properties for each request, so that changes need no restart. */
    public OriginPolicy(Function<String, @Nullable String> properties) {
        this.properties = properties;
    }

    /** Checks the client's address and the host name that it used. */
    public void checkConnection(Request request) {
        if (!property(REMOTE, "true").strip().equalsIgnoreCase("true") && !Loopback.matches(request.address())) {
            throw Failure.FORBIDDEN.exception("The console accepts only connections from this machine. Use a tunnel,"
                    + " or set NGRID_CONSOLE_REMOTE=true (system property " + REMOTE + ").");
        }
        // DNS rebinding points another site's name at this server. With TLS, the certificate check already prevents it.
        String host = PORT.matcher(request.header("Host")).replaceFirst("").toLowerCase(Locale.ROOT);
        if (!request.secure() && !LOCAL_NAME_OR_ADDRESS.matcher(host).matches() && !isListed(host)) {
            throw Failure.UNKNOWN_HOST.exception("the host name '" + Printable.value(host)
                    + "' is not allowed; use an IP address or localhost, or add the name to NGRID_CONSOLE_HOSTS (system property "
                    + HOSTS + ")");
        }
    }

    /** Rejects what a browser sends for another origin, even for another port. Other clients send neither header. */
    public void checkSameOrigin(Request request) {
        String site = request.header("Sec-Fetch-Site");
        String origin = request.header("Origin");
        String host = request.header("Host");
        boolean same = site.isEmpty()
                ? origin.isEmpty()
                        || origin.equalsIgnoreCase("http://" + host)
                        || origin.equalsIgnoreCase("https://" + host)
                : site.equals("same-origin") || site.equals("none");
        if (!same) {
            throw Failure.CROSS_ORIGIN.exception(
                    "requests from other sites are not accepted; a proxy must pass the Host header unchanged");
        }
    }

    private boolean isListed(String host) {
        return !host.isEmpty()
                && Stream.of(property(HOSTS, "").split("[,\\s]+")).anyMatch(host::equalsIgnoreCase);
    }

    private String property(String name, String fallback) {
        return Objects.requireNonNullElse(properties.apply(name), fallback);
    }
}
