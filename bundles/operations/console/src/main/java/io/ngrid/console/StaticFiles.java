package io.ngrid.console;

import io.ngrid.api.Printable;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.HttpException;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the page from the bundle. The files hold no data, so they need no login. */
final class StaticFiles {
    /** No segment starts with a dot, so a path cannot leave the directory. */
    private static final Pattern FILE = Pattern.compile("(?:/[\\w-][\\w.-]*){1,8}\\.([a-z]+)");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=utf-8",
            "js", "text/javascript;charset=utf-8",
            "css", "text/css;charset=utf-8",
            "json", "application/json",
            "svg", "image/svg+xml",
            "png", "image/png",
            "ico", "image/x-icon");

    private StaticFiles() {}

    static Response serve(Request request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            throw Failure.METHOD_NOT_ALLOWED.exception("files take GET or HEAD").with("Allow", "GET, HEAD");
        }
        if (request.path().isEmpty()) {
            // The page's relative URLs need the slash. A relative location also works behind a proxy.
            return new Response(302, "text/plain", new byte[0]).with("Location", "ngrid/");
        }
        String path = request.path().equals("/") ? "/index.html" : request.path();
        Matcher file = FILE.matcher(path);
        String type = file.matches() ? TYPES.get(file.group(1)) : null;
        if (type == null) {
            throw missing(path);
        }
        try (InputStream in = StaticFiles.class.getResourceAsStream("/web" + path)) {
            if (in == null) {
                throw missing(path);
            }
            return new Response(200, type, in.readAllBytes());
        } catch (IOException e) {
            throw Failure.INTERNAL.exception("cannot read " + path + " from the console's bundle: " + e);
        }
    }

    private static HttpException missing(String path) {
        return Failure.NOT_FOUND.exception("there is no file " + Printable.value(path));
    }
}
