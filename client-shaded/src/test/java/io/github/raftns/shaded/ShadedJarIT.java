package io.github.raftns.shaded;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** Checks the contents of the shaded jar. {@code ShadedClientE2E} runs it beside stock RocketMQ. */
class ShadedJarIT {
    private final Path project = Path.of(System.getProperty("raftns.basedir"));
    private final Path jar = Path.of(System.getProperty("raftns.shadedJar"));

    @Test
    void everyFileIsInOurPackagesOrIsANoticeOrARenamedNativeLibrary() throws IOException {
        assertThat(files())
                .filteredOn(file -> !file.matches("io/github/raftns/(client|rpc|shaded)/.*"))
                .filteredOn(file -> !file.matches("META-INF/maven/.*/pom\\.(xml|properties)"))
                .containsExactlyInAnyOrder(
                        "META-INF/MANIFEST.MF",
                        "META-INF/LICENSE",
                        "META-INF/NOTICE",
                        "META-INF/Netty-NOTICE",
                        "META-INF/Protobuf-LICENSE",
                        "META-INF/FastDoubleParser-LICENSE",
                        "META-INF/FastDoubleParser-ThirdParty-LICENSE",
                        "META-INF/jsoniter-scala-LICENSE",
                        "META-INF/xjb-LICENSE",
                        "META-INF/native/libio_github_raftns_shaded_netty_transport_native_epoll_aarch_64.so",
                        "META-INF/native/libio_github_raftns_shaded_netty_transport_native_epoll_riscv64.so",
                        "META-INF/native/libio_github_raftns_shaded_netty_transport_native_epoll_x86_64.so");
        assertThat(files())
                .noneMatch(file -> file.matches("io/github/raftns/(client/(cli|node)|rpc/(log|offline))/.*"));
    }

    /** The fluent API of SLF4J 2, which 1.7 lacks, would show here as classes of {@code org.slf4j.spi}. */
    @Test
    void ourClassesNeedNothingOutsideTheJarButPlainLoggersAndMicrometer() {
        StringWriter report = new StringWriter();
        PrintWriter out = new PrintWriter(report);
        String ours = "io\\.github\\.raftns\\.(client|rpc)\\..*";

        int code = ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(out, out, "-verbose:class", "-filter:none", "-include", ours, jar.toString());

        assertThat(code).as("%s", report).isZero();
        assertThat(report.toString()
                        .lines()
                        .filter(line -> line.startsWith(" ") && line.endsWith("not found"))
                        .map(line -> line.replaceAll(".*-> +| +not found", ""))
                        .filter(type -> !type.startsWith("io.micrometer.")))
                .containsOnly("org.slf4j.Logger", "org.slf4j.LoggerFactory");
    }

    @Test
    void theReleasedClassesHaveTheSameSignaturesAsInThePlainArtifact() throws Exception {
        List<String> released =
                Files.readAllLines(project.resolve("client/src/test/resources/released-api.txt")).stream()
                        .map(line -> "io.github.raftns." + line.substring(0, line.indexOf(':')))
                        .distinct()
                        .toList();

        assertThat(released).isNotEmpty();
        try (URLClassLoader shaded = loader()) {
            for (String name : released) {
                assertThat(signatures(shaded.loadClass(name)))
                        .as(name)
                        .containsExactlyInAnyOrderElementsOf(signatures(Class.forName(name)));
            }
        }
    }

    @Test
    void theRelocatedNettyFindsItsNativeLibrary() throws Exception {
        try (URLClassLoader shaded = loader()) {
            Class<?> epoll = shaded.loadClass("io.github.raftns.shaded.io.netty.channel.epoll.Epoll");

            assertThat(epoll.getMethod("unavailabilityCause").invoke(null)).isNull();
        }
    }

    @Test
    void anApplicationInheritsOnlySlf4j() throws Exception {
        Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(project.resolve("client-shaded/pom.xml").toFile());
        String query = "/project/dependencies/dependency[not(optional='true') and not(scope='test')]/artifactId";

        NodeList inherited =
                (NodeList) XPathFactory.newInstance().newXPath().evaluate(query, pom, XPathConstants.NODESET);

        assertThat(inherited.getLength()).isOne();
        assertThat(inherited.item(0).getTextContent()).isEqualTo("slf4j-api");
    }

    private List<String> files() throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .toList();
        }
    }

    /** Returns a loader that sees the jar, SLF4J and Micrometer, and nothing of the plain artifact. */
    private URLClassLoader loader() throws IOException {
        URL[] jars = {jar.toUri().toURL(), jarOf(Logger.class), jarOf(MeterRegistry.class)};
        return new URLClassLoader(jars, ClassLoader.getPlatformClassLoader());
    }

    private static URL jarOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static List<String> signatures(Class<?> type) {
        return Stream.of(
                        Arrays.stream(type.getFields()).map(Field::toGenericString),
                        Arrays.stream(type.getConstructors()).map(Constructor::toGenericString),
                        Arrays.stream(type.getMethods()).map(Method::toGenericString))
                .flatMap(members -> members)
                .toList();
    }
}
