package io.github.raftns.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Holds the Kubernetes objects that the chart has rendered. */
record Manifests(List<YamlNode> objects) {
    List<YamlNode> all(String kind) {
        return objects.stream()
                .filter(object -> object.text("kind").equals(kind))
                .toList();
    }

    YamlNode only(String kind) {
        assertThat(all(kind)).as("objects of kind %s", kind).hasSize(1);
        return all(kind).get(0);
    }

    YamlNode service(String name) {
        return all("Service").stream()
                .filter(service -> service.text("metadata", "name").equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no Service is named " + name));
    }

    YamlNode statefulSet() {
        return only("StatefulSet");
    }

    YamlNode pod() {
        return statefulSet().at("spec", "template");
    }

    YamlNode container() {
        return pod().items("spec", "containers").get(0);
    }

    /** Fails unless every value is a string, as Kubernetes demands, and no variable is set twice. */
    Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        for (YamlNode variable : container().items("env")) {
            assertThat(variable.at("value").value()).as("%s", variable).isInstanceOf(String.class);
            assertThat(environment.put(variable.text("name"), variable.text("value")))
                    .as("an earlier value of %s", variable)
                    .isNull();
        }
        return environment;
    }

    /** Returns the name of the Secret that a volume holds, if it holds one. */
    Optional<String> secretOf(String volumeName) {
        return pod().items("spec", "volumes").stream()
                .filter(volume -> volume.text("name").equals(volumeName))
                .findFirst()
                .flatMap(volume -> volume.find("secret", "secretName"))
                .map(name -> name.text());
    }

    int containerPort(String name) {
        return container().items("ports").stream()
                .filter(port -> port.text("name").equals(name))
                .map(port -> Integer.valueOf(port.text("containerPort")))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the container has no port named " + name));
    }
}
