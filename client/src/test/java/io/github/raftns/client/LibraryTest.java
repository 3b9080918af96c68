package io.github.raftns.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class LibraryTest {
    /** The rule {@code small-library} in the POM checks the whole tree, but cannot tell what is optional. */
    @Test
    void anApplicationInheritsOnlyTheLibrariesThatTheClientNeeds() throws Exception {
        Element project = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Path.of(System.getProperty("raftns.basedir"), "client", "pom.xml")
                        .toFile())
                .getDocumentElement();
        NodeList dependencies = project.getElementsByTagName("dependency");
        List<String> given = new ArrayList<>();
        for (int i = 0; i < dependencies.getLength(); i++) {
            Element dependency = (Element) dependencies.item(i);
            if (!text(dependency, "optional").equals("true")
                    && !text(dependency, "scope").equals("test")) {
                given.add(text(dependency, "artifactId"));
            }
        }
        assertThat(given).containsExactlyInAnyOrder("raftns-rpc", "protobuf-java", "slf4j-api");
    }

    private static String text(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent();
    }
}
