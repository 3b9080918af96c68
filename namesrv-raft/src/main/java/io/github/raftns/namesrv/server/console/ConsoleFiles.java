package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.server.http.RequestFailed;
import io.github.raftns.namesrv.server.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the console's page, scripts, style sheet and icon from the class path, anew for each request. */
final class ConsoleFiles {
    /** Allows only the console's own files and endpoints, and forbids scripts to turn strings into markup. */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'";

    private static final Pattern PATH = Pattern.compile("/console/([a-z]+\\.(js|css|svg))");
    private static final Map<String, String> TYPES =
            Map.of("js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private ConsoleFiles() {}

    static Response page() {
        return read("index.html", "text/html");
    }

    static Response at(String path) {
        Matcher file = PATH.matcher(path);
        if (!file.matches()) {
            throw noSuchFile();
        }
        return read(file.group(1), TYPES.get(file.group(2)));
    }

    private static Response read(String name, String type) {
        try (InputStream content = ConsoleFiles.class.getResourceAsStream(name)) {
            if (content == null) {
                throw noSuchFile();
            }
            return Response.ok(type + "; charset=utf-8", content.readAllBytes())
                    .withHeader("Content-Security-Policy", POLICY);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static RequestFailed noSuchFile() {
        return RequestFailed.notFound("the console has no such file; its page is at /");
    }
}
