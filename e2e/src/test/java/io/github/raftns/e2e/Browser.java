package io.github.raftns.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Drives a headless Chromium through ChromeDriver, both found on the PATH. It can reach only 127.0.0.1. */
public final class Browser implements AutoCloseable {
    /** WebDriver's codes for keys. */
    public static final String TAB = "\ue004";

    public static final String ENTER = "\ue007";

    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

    /** The mapper of the product limits a text to a size that a screenshot may exceed. */
    private static final JsonMapper JSON = JsonMapper.shared();

    private static final List<String> FLAGS = List.of(
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--no-proxy-server",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final Path screenshots;
    private final Process driver;
    private String base;

    private Browser(Lab lab) throws IOException {
        int port = lab.freePort();
        base = "http://127.0.0.1:" + port;
        screenshots = Files.createDirectories(TestJvm.buildDirectory().resolve("screenshots"));
        driver = new ProcessBuilder(onPath("chromedriver"), "--port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(
                        lab.directory("browser").resolve("chromedriver.log").toFile())
                .start();
    }

    public static Browser start(Lab lab) throws IOException, InterruptedException {
        Browser browser = new Browser(lab);
        boolean started = false;
        try {
            browser.openSession(lab.directory("browser").resolve("profile"));
            started = true;
            return browser;
        } finally {
            if (!started) {
                browser.close();
            }
        }
    }

    private void openSession(Path profile) throws IOException, InterruptedException {
        List<String> flags = new ArrayList<>(FLAGS);
        flags.add("--user-data-dir=" + profile);
        if (Command.run("id", "-u").strip().equals("0")) {
            flags.add("--no-sandbox"); // Chromium does not start as root otherwise
        }
        await("ChromeDriver")
                .atMost(WAIT_LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> send(HttpRequest.newBuilder(URI.create(base + "/status")))
                        .required("ready")
                        .booleanValue());
        Map<String, ?> wanted = Map.of(
                "goog:loggingPrefs", Map.of("browser", "SEVERE"),
                "goog:chromeOptions", Map.of("binary", onPath("chromium"), "args", flags));
        JsonNode session = post("/session", Map.of("capabilities", Map.of("alwaysMatch", wanted)));
        base += "/session/" + session.required("sessionId").stringValue();
        resize(1280, 860);
        preferLanguages("en-US");
    }

    private static String onPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        program + " is not on the PATH; on Debian, install chromium and chromium-driver"))
                .toString();
    }

    public void open(String url) throws IOException, InterruptedException {
        post("/url", Map.of("url", url));
    }

    /** Returns the value of a JavaScript expression as text. */
    public String evaluate(String expression, String... arguments) throws IOException, InterruptedException {
        return post("/execute/sync", Map.of("script", "return String(" + expression + ")", "args", List.of(arguments)))
                .stringValue();
    }

    /** Returns the visible text of the first element that matches, with each run of white space as one space. */
    public String text(String selector) throws IOException, InterruptedException {
        return evaluate("document.querySelector(arguments[0])?.innerText ?? ''", selector)
                .replaceAll("\\s+", " ");
    }

    public void awaitText(String selector, String... parts) {
        await(selector)
                .atMost(WAIT_LIMIT)
                .untilAsserted(() -> assertThat(text(selector)).contains(parts));
    }

    public void awaitTrue(String expression) {
        await(expression).atMost(WAIT_LIMIT).until(() -> evaluate(expression).equals("true"));
    }

    public void click(String selector) throws IOException, InterruptedException {
        JsonNode found = post("/element", Map.of("using", "css selector", "value", selector));
        post("/element/" + found.required("element-6066-11e4-a52e-4f735466cecf").stringValue() + "/click", Map.of());
    }

    /** Presses these keys one after another, wherever the focus is. */
    public void type(String keys) throws IOException, InterruptedException {
        List<Map<String, String>> actions = keys.codePoints()
                .mapToObj(Character::toString)
                .flatMap(key ->
                        Stream.of(Map.of("type", "keyDown", "value", key), Map.of("type", "keyUp", "value", key)))
                .toList();
        post("/actions", Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", actions))));
    }

    public void resize(int width, int height) throws IOException, InterruptedException {
        emulate(
                "setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** @param scheme light or dark */
    public void prefer(String scheme) throws IOException, InterruptedException {
        emulate(
                "setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** @param tags separated by commas, the most wanted first */
    public void preferLanguages(String tags) throws IOException, InterruptedException {
        emulate("setUserAgentOverride", Map.of("userAgent", "Chromium", "acceptLanguage", tags));
    }

    public void reload() throws IOException, InterruptedException {
        post("/refresh", Map.of());
    }

    private void emulate(String command, Map<String, ?> parameters) throws IOException, InterruptedException {
        post("/goog/cdp/execute", Map.of("cmd", "Emulation." + command, "params", parameters));
    }

    /** Writes a picture to {@code target/screenshots}. */
    public void screenshot(String name) throws IOException, InterruptedException {
        String picture =
                send(HttpRequest.newBuilder(URI.create(base + "/screenshot"))).stringValue();
        Files.write(screenshots.resolve(name + ".png"), Base64.getDecoder().decode(picture));
    }

    /** Fails if a script has thrown or the content security policy was violated. Failed requests do not count. */
    public void assertNoScriptErrors() throws IOException, InterruptedException {
        assertThat(post("/se/log", Map.of("type", "browser")).toString())
                .doesNotContainPattern("\"source\":\"(?!network)");
    }

    private JsonNode post(String path, Map<String, ?> body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(base + path))
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))));
    }

    /** Returns the value of ChromeDriver's answer. */
    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response =
                http.send(request.timeout(WAIT_LIMIT).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).required("value");
    }

    @Override
    public void close() {
        List<ProcessHandle> processes = Stream.concat(driver.descendants(), Stream.of(driver.toHandle()))
                .toList();
        try {
            if (base.contains("/session/")) { // lets Chromium remove its temporary files
                HttpRequest quit = HttpRequest.newBuilder(URI.create(base))
                        .DELETE()
                        .timeout(WAIT_LIMIT)
                        .build();
                http.sendAsync(quit, HttpResponse.BodyHandlers.discarding()).join();
            }
        } finally {
            processes.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
